# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-fails-while-its-dependent-starts
summary: The file system dies while the database above it is still starting. That start is not the one of the recovery, so both are stopped and started again.
tags: [failover]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: fs, agent: "ocf:heartbeat:Dummy", monitor: 1s}
    - {id: db, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {order: fs then db}

steps:
  - {at: 0s, id: slow, fail-resource: {id: db, how: slow, action: start, takes: 8s}, for: 5s}
  - {at: 3s, id: dead, fail-resource: {id: fs, how: die}}

expect:
  never:
    - {id: fenced, that: "fenced(any)"}
    - {id: under-the-start, that: "running(fs) and not done(slow)", from: dead}
  eventually:
    - {id: recovered, that: "running(fs) and running(db) and stable", after: dead, within: 15s, hold: 5s}
  sometimes:
    - {id: without-its-base, that: "running(db) and not running(fs)"}
