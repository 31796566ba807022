# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-reinstalled-pair-is-enrolled-again-by-its-old-arbiter
summary: "One node goes on alone, then both are reinstalled. The arbiter remembers the old cluster. A failover works."
tags: [arbiter, disk]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: arbiter}}
  properties: {resource-stickiness: 100}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 20s, crash: {node: n1, down-for: 20s}}
  - {at: 80s, disk: {node: all, how: replaced, takes: 10s}}
  - {at: 3m, id: lost, power-off: owner(vip)}

expect:
  eventually:
    - {id: serves, that: "running(vip)", after: lost, within: 30s, hold: 10s}
  always:
    - {id: runs-once, that: "active(vip) <= 1"}
  sometimes:
    - {id: fenced, that: "fenced(any)", from: lost}
