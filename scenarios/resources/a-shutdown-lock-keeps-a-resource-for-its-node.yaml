# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-shutdown-lock-keeps-a-resource-for-its-node
summary: A node leaves for a while. Its resource stays stopped, also through a restart of the other daemons, and starts there again. After a crash of the node it fails over.
tags: [operator]
seeds: 1..50
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  properties: {shutdown-lock: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 20s, id: leave, restart: {node: n1, down-for: 30s}}
  - {at: 35s, kill: {node: [n2, n3], down-for: 200ms}}
  - {at: 80s, id: crash, power-off: n1}

expect:
  never:
    - {id: elsewhere, that: "active_on(n2) > 0 or active_on(n3) > 0", from: leave, until: crash}
  eventually:
    - {id: stopped, that: "active(db) == 0 and down(n1)", after: leave, within: 5s, hold: 20s}
    - {id: fails-over, that: "running(db) and owner(db) != n1", after: crash, within: 15s}
  sometimes:
    - {id: back, that: "running(db)", from: 50s, until: crash}
