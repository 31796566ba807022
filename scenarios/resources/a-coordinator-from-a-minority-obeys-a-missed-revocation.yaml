# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-coordinator-from-a-minority-obeys-a-missed-revocation
summary: n1 keeps running while it misses a revocation, and then coordinates nodes that have just started.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]
  constraints: [{ticket: app needs site}]
steps:
  - {at: 3s, for: 17s, grant: {ticket: site, node: n2}}
  - {at: 9s, for: 20s, fail-device: {device: pdu, how: error}}
  - {at: 10s, for: 20s, partition: [[n1], [n2, n3]]}
  - {at: 28s, id: back, kill: {node: [n2, n3], down-for: 4s}}
expect:
  never: [{id: no-ticket, that: "active(app) > 0", from: back}]
  eventually: [{id: together, that: "done(back) and quorate(n1)", after: back, within: 30s, hold: 10s}]
  sometimes: [{id: it-ran, that: "running(app)", until: back}]
