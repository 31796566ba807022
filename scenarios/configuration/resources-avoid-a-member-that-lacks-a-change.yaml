# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: resources-avoid-a-member-that-lacks-a-change
summary: A member cannot apply a change of a lesser setting. It keeps its vote, and the coordinator moves its service to a node that has the change.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 6s, for: 40s, disk: {node: n3, how: config-stall}}
  - {at: 8s, id: change, edit: property set batch-limit=3}

expect:
  always:
    - {id: stays-a-member, that: "members == [n1, n2, n3]", from: change}
  eventually:
    - {id: moved, that: "running(db) and owner(db) != n3", after: change, within: 20s}
    - {id: caught-up, that: "change(n3) == 1", after: change, within: 50s}
  sometimes:
    - {id: lags, that: "change(n3) == 0 and change(n1) == 1"}
