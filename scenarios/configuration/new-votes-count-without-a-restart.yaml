# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: new-votes-count-without-a-restart
summary: n1 gets most votes in two changes, and no node starts again. When it is cut off from the others, it keeps quorum and its resource.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, id: unsafe, reconfigure: {votes: [3, 1, 1]}}
  - {at: 8s, id: first, reconfigure: {votes: [2, 1, 1]}}
  - {at: 9s, reconfigure: {votes: [3, 1, 1]}}
  - {at: 22s, id: cut, partition: [[n1], [n2, n3]]}

expect:
  always:
    - {id: no-jump, that: "change(all) == 0", until: first}
    - {id: n1-goes-on, that: "quorate(n1) and owner(db) == n1 and ousted(n1) == 0", from: unsafe}
  eventually:
    - {id: n1-wins, that: "fenced(n2) and fenced(n3)", after: cut, within: 20s}
  sometimes:
    - {id: nodes-differ, that: "change(n1) != change(n2)"}
