# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restored-pair-enrols-its-quorum-disk-again
summary: One node goes on alone by the quorum disk, and then an earlier backup is restored onto both. A failover works.
tags: [quorum-disk, operator]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {disk: {device: /dev/qa}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 10s, backup: n1}
  - {at: 15s, crash: {node: n2, down-for: 15s}}
  - {at: 50s, restore: all}
  - {at: 2m, id: lost, power-off: n1}

expect:
  eventually:
    - {id: failover, that: "owner(app) == n2", after: lost, within: 15s, hold: 10s}
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  sometimes:
    - {id: alone, that: "quorate(n2) and members(n2) == [n2]"}
