# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-database-on-a-remote-node-is-promoted-by-its-own-score
summary: The agents of remote nodes set promotion scores through the coordinator, also after that member is lost.
tags: [remote, clone]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, east: {remote: true}, west: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}, avoid: {n1: INFINITY, n2: INFINITY, n3: INFINITY}}
  constraints:
    - {location: db if defined broken, score: -INFINITY}

steps:
  - {when: "promoted(db) == 1 and stable", id: loss, power-off: dc}
  - {at: 20s, id: broken, attribute: {node: primary(db), name: broken}}

expect:
  always:
    - {id: members-run-none, that: "active_on(n1) == 0 and active_on(n2) == 0 and active_on(n3) == 0"}
  eventually:
    - {id: other, that: "active(db) == 1 and promoted(db) == 1", after: broken, within: 20s, hold: 5s}
  sometimes:
    - {id: both, that: "active(db) == 2"}
