# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-with-one-open-path-is-not-recovered
summary: A lost node loses one of two fabrics and comes back. Its database can still write, so it starts elsewhere only after its stop.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: left, agent: "sim:storage"}
    - {id: right, agent: "sim:storage"}
  fencing-topology:
    all: [[left, right]]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 15s, fail-device: {device: right, how: error}}
  - {at: 20s, fail-resource: {id: db, action: stop, how: slow, takes: 5s, node: n3}}
  - {at: 21s, id: cut, partition: [[n1, n2], [n3]], for: 10s}

expect:
  always:
    - {id: once, that: "active(db) <= 1"}
  sometimes:
    - {id: half-cut, that: "not has_storage(n3) and active_on(n3) == 1"}
  eventually:
    - {id: moved, that: "running(db) and owner(db) != n3", after: cut, within: 40s, hold: 2s}
