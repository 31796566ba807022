# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-second-recovery-below-level-4-asks-for-the-last-epoch
summary: A cluster at level 3 has no date to count from. The command asks for the last view of a first recovery, so the second repeats no revision.
seeds: 1..50
protocol-levels: {from: 3, to: 4}

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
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
