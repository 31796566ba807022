# What `ocf sim bench` runs for "faults": five nodes, a lossy network, and something breaks every few seconds.
ocf: 1
name: bench-faults
summary: Five nodes with five resources, while links, nodes, agents and power fail all the time.
seeds: 1..200
limit: 10m
outcome: unknown

cluster:
  nodes: [n1, n2, n3, n4, n5]
  timing: {token: 1s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..3s}
  resources:
    - {id: a, agent: "ocf:heartbeat:Dummy", monitor: 10s}
    - {id: b, agent: "ocf:heartbeat:Dummy", monitor: 10s}
    - {id: c, agent: "ocf:heartbeat:Dummy", monitor: 10s}
    - {id: d, agent: "ocf:heartbeat:Dummy", monitor: 10s}
    - {id: e, agent: "ocf:heartbeat:Dummy", monitor: 10s}

network:
  default: {latency: 200us..2ms, loss: 1%, duplicate: 1%, reorder: 2%}

steps:
  - at: 20s
    partition: majority-minority
    for: 2s..15s
    every: 30s..60s
  - at: 25s
    crash: {node: any, down-for: 2s..20s}
    every: 20s..60s
  - at: 30s
    drop: {from: random, to: random}
    for: 1s..10s
    every: 15s..40s
  - at: 35s
    power-on: any
    every: 10s
  - at: 40s
    fail-device: {device: pdu, how: error, count: 1}
    every: 60s..120s

expect:
  sometimes:
    - {id: fenced, that: "fenced(any)"}
