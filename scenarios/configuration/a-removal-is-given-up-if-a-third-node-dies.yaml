# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-removal-is-given-up-if-a-third-node-dies
summary: While one node of three is drained, another dies. The quorum needs the first one, so it stays.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:mysql", prefer: {n2: 100}}]

agents:
  - {agent: "ocf:heartbeat:mysql", stop: 8s}

steps:
  - {at: 10s, remove-node: n2}
  - {at: 12s, id: loss, power-off: n3}

expect:
  always: [{id: stays, that: "up(n2) and change(n2) == 0", from: 5s}]
  eventually: [{id: serves, that: "done(loss) and owner(app) == n2", after: loss, within: 90s, hold: 20s}]
  sometimes: [{id: drained, that: "active(app) == 0", from: 10s}]
