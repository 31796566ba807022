# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-last-node-of-a-pair-stays-despite-its-removal
summary: The node that was to stay dies while the service leaves the other one. That one takes it back.
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:mysql", prefer: {n2: 100}}]

agents:
  - {agent: "ocf:heartbeat:mysql", stop: 8s}

steps:
  - {at: 10s, remove-node: n2}
  - {at: 12s, id: loss, power-off: n1}

expect:
  always: [{id: stays, that: "up(n2) and change(n2) == 0", from: 5s}]
  eventually: [{id: serves, that: "done(loss) and owner(app) == n2", after: loss, within: 90s, hold: 20s}]
  sometimes: [{id: drained, that: "active(app) == 0", from: 10s}]
