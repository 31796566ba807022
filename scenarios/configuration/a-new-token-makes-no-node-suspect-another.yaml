# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-new-token-makes-no-node-suspect-another
summary: The token grows tenfold and shrinks again, and the nodes take that up at different moments. All stay members, and then judge by the new token.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, id: longer, for: 45s, reconfigure: {token: 10s}}
  - {at: 15s, id: stalls, for: 4s, pause: n2}
  - {at: 95s, id: dies, power-off: n3}

expect:
  always:
    - {id: all-stay, that: "members(n1) == all and owner(db) == n1 and not fenced(any)", from: longer, until: dies}
  eventually:
    - {id: short-again, that: "members == [n1, n2]", after: dies, within: 1500ms}
  sometimes:
    - {id: nodes-differ, that: "change(n1) != change(n2)"}
