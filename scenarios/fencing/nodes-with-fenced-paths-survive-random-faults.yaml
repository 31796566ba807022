# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: nodes-with-fenced-paths-survive-random-faults
summary: The seed chooses the faults of one minute. Each resource has a fence device of its own, and no device cuts the power.
tags: [chaos, fencing, unfencing]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: export, agent: "sim:storage", resources: [db]}
    - {id: port, agent: "sim:network", resources: [vip]}
  fencing-topology:
    all: [[export, port]]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}
    - {id: vip, agent: "ocf:heartbeat:Dummy", meta: {requires: network}, prefer: {n3: 100}}

steps:
  - {at: 10s, id: swarm, for: 60s, chaos: {mean-gap: 4s, then: heal-core}}

expect:
  always:
    - {id: once, that: "active(db) <= 1 and active(vip) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(db) <= 1", after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: cut-off, that: "not has_storage(n3) and running(db) and running(vip)"}
