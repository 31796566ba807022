# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-instances-that-want-one-node-come-to-rest
summary: A stopped and a running instance of a unique clone with roles both want the node that has become free. Starting one of them does not change which gets it.
tags: [placement, clone]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {batch-limit: 1}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", clone: {globally-unique: true, clone-max: 2, promotable: true, ordered: true}, prefer: {n3: 200}}

steps:
  - {at: 0s, id: away, for: 20s, standby: n3}
  - {at: 10s, config: {disable: db-0}}
  - {at: 19900ms..20s, id: back, config: {enable: db-0}}

expect:
  always:
    - {id: apart, that: "not (running(db-0) and running(db-1)) or owner(db-0) != owner(db-1)"}
  eventually:
    - {id: rest, that: "running(db-0) and running(db-1) and stable", after: back, within: 40s, hold: 10s}
  sometimes:
    - {id: first-is-better, that: "owner(db-0) == n3"}
