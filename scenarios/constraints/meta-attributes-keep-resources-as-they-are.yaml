# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: meta-attributes-keep-resources-as-they-are
summary: The options of members, maintenance and multiple-active each hold back what would happen without them.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: site, prefer: {n1: 10}, group: [{id: fs, agent: "ocf:heartbeat:Dummy"}, {id: db, agent: "ocf:heartbeat:Dummy", meta: {resource-stickiness: 100}}, {id: job, agent: "ocf:heartbeat:Dummy", meta: {target-role: Stopped}}]}
    - {id: idle, agent: "ocf:heartbeat:Dummy", meta: {maintenance: true}}
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}, meta: {multiple-active: stop_only}}
steps:
  - {at: 3s, for: 3s, ban: {resource: site, node: n1}}
  - {at: 5s, by-hand: {id: app, node: n2, action: start}}
  - {at: 6s, config: {refresh: app}}
  - {at: 18s, heal: all}
expect:
  always:
    - {id: sticks, that: "running(db) and owner(db) != n1", from: 15s}
    - {id: stopped, that: "active(job) == 0", from: 15s}
    - {id: left-alone, that: "active(idle) == 0", from: 15s}
    - {id: ran-twice, that: "active(app) == 0", from: 15s}
  sometimes:
    - {id: has-run, that: "active(fs) > 0"}
  eventually:
    - {id: settles, that: "stable and active(fs) > 0", within: 60s, hold: 3s}
