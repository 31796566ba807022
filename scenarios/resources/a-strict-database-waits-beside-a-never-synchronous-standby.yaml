# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-strict-database-waits-beside-a-never-synchronous-standby
summary: A database in strict mode loses its only standby that may be synchronous. Its commits wait until that standby is back.
tags: [resources, database]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: pg, agent: "ocf:ocf:postgresql", params: {replication: strict, never_sync: n3}}
    - {id: client, agent: "ocf:heartbeat:anything"}

steps:
  - {at: 10s, id: split, for: 3m, partition: [[n1, n3], [n2]]}
  - {at: 200s, id: return, power-on: n2}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: one-primary, that: "promoted(pg) <= 1"}
  eventually:
    - {id: whole, that: "active(pg) == 3 and promoted(pg) == 1", after: return, within: 1m}
  sometimes:
    - {id: is-fenced, that: "fenced(n2)"}
