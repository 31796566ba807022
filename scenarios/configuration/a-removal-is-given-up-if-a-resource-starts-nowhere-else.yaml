# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-removal-is-given-up-if-a-resource-starts-nowhere-else
summary: The service fails to start on the nodes that stay. It returns to the node that was to be removed.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:mysql", prefer: {n2: 100}}]

steps:
  - {at: 5s, fail-resource: {id: app, node: [n1, n3], action: start, rc: 1}}
  - {at: 10s, id: removal, remove-node: n2}

expect:
  always: [{id: stays, that: "up(n2) and change(n2) == 0", from: 5s}]
  eventually: [{id: serves, that: "done(removal) and owner(app) == n2", after: removal, within: 90s, hold: 20s}]
  sometimes: [{id: drained, that: "active(app) == 0", from: 10s}]
