# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-recovery-gives-up-what-a-returned-node-had-not-fetched
summary: n2 returns, and the majority is lost before n2 has caught up. Only a recovery promotes its outdated copy.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: sync}, monitor: 2s, clone: {promotable: true}}
    - {id: old, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, power-off: n2}
  - {at: 20s, config: {disable: old}}
  - {at: 30s, power-on: n2}
  - {when: quorate(n2), id: lost, power-off: [n1, n3]}
  - {after: 30s, id: recover, recover: n2}

expect:
  never:
    - {id: unasked, that: "primary(db) == n2 or running(old)", from: lost, until: recover}
  eventually:
    - {id: serves, that: "primary(db) == n2", after: recover, within: 30s, hold: 3s}
  sometimes:
    - {id: forgotten, that: running(old), from: recover}
