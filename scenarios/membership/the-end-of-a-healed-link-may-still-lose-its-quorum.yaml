# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-end-of-a-healed-link-may-still-lose-its-quorum
summary: The link between n3 and a slightly slow n1 heals just after n3 was left out. n3 may stop its resource for that, and L2 allows it.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 500ms}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 0s, slow: {node: n1, takes: 1ms}}
  - {at: 10s, id: cut, partition: [[n1, n2], [n2, n3]], for: 1700ms..2300ms}

expect:
  always:
    - {id: once, that: "active(db) <= 1"}
  eventually:
    - {id: runs, that: "running(db)", after: cut, within: 10s, hold: 10s}
  sometimes:
    - {id: left-out, that: "not quorate(n3)", from: cut}
