# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: clones-keep-their-counts
summary: Instances start in turn, two are promoted, and a dependent waits for clone-min instances.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: store, agent: "ocf:heartbeat:Delay", clone: {ordered: true}}
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true, promoted-max: 2}}
    - {id: ring, agent: "ocf:heartbeat:Dummy", clone: {clone-min: 3}, avoid: {n3: INFINITY}}
    - {id: app, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {order: ring then app}
agents:
  - {agent: "ocf:heartbeat:Delay", start: 4s}
steps:
  - {at: 6s, id: early, heal: all}
  - {at: 18s, heal: all}
expect:
  always:
    - {id: two-primaries, that: "promoted(db) == 2", from: 15s}
    - {id: too-few, that: "active(app) == 0", from: 15s}
    - {id: in-turn, that: "done(early) or active(store) <= 1", from: 0s}
  sometimes:
    - {id: has-run, that: "active(store) > 0"}
  eventually:
    - {id: settles, that: "stable and active(store) > 0", within: 60s, hold: 3s}
