# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-crash-while-votes-change-costs-no-quorum
summary: A member dies while some of the others have new votes and some not yet. The others agree on a view by the old votes, and keep their quorum.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, id: change, reconfigure: {votes: [2, 2, 2]}}
  - {at: 5900ms, id: dies, kill: {node: n3}}

expect:
  always:
    - {id: quorum-stays, that: "quorate(n1) and quorate(n2) and owner(db) == n1", from: change}
  eventually:
    - {id: fenced, that: "fenced(n3)", after: dies, within: 5s}
  sometimes:
    - {id: view-of-unlike-nodes, that: "members(n1) == [n1, n2] and change(n1) != change(n2)"}
