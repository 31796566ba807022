# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rotation-that-waits-for-a-dead-node-lets-it-be-removed
summary: A node dies between the two changes of a key rotation. Its removal does not wait for that rotation.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:mysql", prefer: {n2: 100}}]

steps:
  - {at: 10s, rotate-key: n1}
  - {when: "change(n3) == 1", id: loss, power-off: n3}
  - {at: 15s, remove-node: n3}

expect:
  always: [{id: serves, that: "running(app)", from: 5s}]
  eventually: [{id: removed, that: "change(n1) >= 2", after: loss, within: 16500ms}]
  sometimes: [{id: fenced, that: "fenced(n3)"}]
