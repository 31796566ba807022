# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-only-copy-with-all-writes-is-not-removed
summary: A primary has committed alone, and is lost. Its removal is refused, so the database returns with that node.
tags: [configuration]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 15s, switchover: {resource: db, to: n1}}
  - {at: 25s, for: 20s, standby: [n2, n3]}
  - {at: 40s, power-off: n1}
  - {at: 55s, remove-node: n1}
  - {at: 70s, id: back, power-on: n1}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  eventually: [{id: returns, that: "member(n1) and writable(db) == 1", after: back, within: 60s}]
  sometimes: [{id: waits, that: "active(db) == 2 and writable(db) == 0", from: 55s}]
