# What `ocf sim bench` runs for "explore": a virtual minute of five nodes in a swarm of faults, every checker on.
ocf: 1
name: bench-swarm
summary: Five nodes with five resources; the seed chooses the kinds of fault, and draws one every few seconds.
seeds: 1..200
limit: 60s
outcome: unknown

cluster:
  nodes: [n1, n2, n3, n4, n5]
  timing: {token: 1s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..3s}
    - {id: boards, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: a, agent: "ocf:heartbeat:Dummy", monitor: 10s}
    - {id: b, agent: "ocf:heartbeat:Dummy", monitor: 10s}
    - {id: c, agent: "ocf:heartbeat:Dummy", monitor: 10s}
    - {id: d, agent: "ocf:heartbeat:Dummy", monitor: 10s}
    - {id: e, agent: "ocf:heartbeat:Dummy", monitor: 10s}

network:
  default: {latency: 200us..2ms, loss: 1%, duplicate: 1%, reorder: 2%}

steps:
  - {at: 5s, for: 50s, chaos: {mean-gap: 3s}}

expect:
  sometimes:
    - {id: fenced, that: "fenced(any)"}
