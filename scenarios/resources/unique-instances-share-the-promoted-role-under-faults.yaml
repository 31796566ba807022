# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: unique-instances-share-the-promoted-role-under-faults
summary: Of four instances that differ one is promoted, and an address follows it. Under random faults the role passes from instance to instance, and two never have it.
tags: [swarm, clone, globally-unique]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..2s}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", clone: {globally-unique: true, clone-max: 4, clone-node-max: 2, promotable: true}, monitor: 2s, meta: {failure-timeout: 20s}}
    - {id: log, agent: "ocf:heartbeat:pgsql", clone: {globally-unique: true, clone-node-max: 2, promotable: true, promoted-max: 2}, monitor: 2s, meta: {failure-timeout: 20s}}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2", monitor: 2s, meta: {failure-timeout: 20s}}
  constraints:
    - colocation: vip with promoted db
    - order: promote db then start vip

steps:
  - {at: 20s, id: swarm, for: 2m, chaos: {mean-gap: 4s}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1 and promoted(log) <= 2"}
  sometimes:
    - {id: role-passes, that: "promoted(db-3) == 1 and owner(vip) == primary(db)", from: swarm}
  eventually:
    - {id: begins, that: "promoted(db) == 1 and promoted(log) == 2 and owner(vip) == primary(db)", within: 19s}
    - {id: goes-on, that: "done(swarm) and quorate(majority)", after: swarm, within: 4m, hold: 3s}
