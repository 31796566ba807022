# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-recoveries-differ-although-the-founders-clock-was-ahead
summary: n1 dates the cluster with a clock that is 14 hours ahead. A recovery on n3 still passes the revisions of an earlier one on n2.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, clock-jump: {node: n1, by: 14h}}
  - {at: 10s, power-off: all}
  - {at: 11s, power-on: n2}
  - {at: 40s, recover: n2}
  - {at: 50s, power-off: n2}
  - {at: 51s, power-on: n3}
  - {at: 80s, id: second, recover: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  sometimes:
    - {id: first-recovery-serves, that: "quorate(n2) and not up(n1) and not up(n3)"}
  eventually:
    - {id: second-recovery-serves, that: "owner(app) == n3", after: second, within: 30s}
