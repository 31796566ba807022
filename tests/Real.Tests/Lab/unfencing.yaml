# yaml-language-server: $schema=../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: unfencing
summary: A fence device takes the shared storage from n3, which runs on. n3 is heard again, and stops its resource before it gets the storage back.
seeds: 1..1
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: san, agent: "sim:storage", off-takes: 200ms}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - when: members == all and owner(db) == n3 and stable
    after: 1s
    id: cut
    partition: [[n1, n2], [n3]]
  - when: running(db) and owner(db) != n3 and not has_storage(n3)
    after: 1s
    heal: all

expect:
  always:
    - {id: one-db, that: "active(db) <= 1"}
    - {id: stays-on, that: "powered(n3)", from: cut}
  eventually:
    - {id: recovered, that: "running(db) and owner(db) != n3", after: cut, within: 2m}
    - {id: let-in, that: "has_storage(n3) and owner(db) == n3", after: cut, within: 2m, hold: 2s}
  sometimes:
    - {id: cut-off, that: "not has_storage(n3) and running(db)"}
