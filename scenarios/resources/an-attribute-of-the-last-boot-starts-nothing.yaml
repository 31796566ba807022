# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-attribute-of-the-last-boot-starts-nothing
summary: After a blackout the committed state still has an attribute that ended with the boot of n2. The service that needs it stays stopped.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]
  constraints: [{location: app if not_defined ready, score: -INFINITY}]
steps:
  - {at: 5s, attribute: {node: n2, name: ready, until-boot: true}}
  - {at: 15s, crash: {node: all, down-for: 2s}}
  - {at: 16s, id: apart, for: 40s, partition: [[n1], [n2], [n3]]}
expect:
  never: [{id: not-ready, that: "active(app) > 0", from: apart}]
  eventually: [{id: together, that: "done(apart) and members == all and stable", after: apart, within: 60s, hold: 5s}]
  sometimes: [{id: it-ran, that: running(app), until: apart}]
