# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-new-coordinator-knows-a-dampened-change
summary: A dampened attribute bans a resource, and the coordinator dies. Its successor still waits for the attribute to settle, and must not start the resource.
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 5s, consensus: 6s, fast-detection: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 100ms}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {location: app if not_defined ready or ready ne 1, score: -INFINITY}

steps:
  - {at: 5s, attribute: {node: n2, name: ready, value: "1"}}
  - {at: 10s, attribute: {node: n2, name: ready, value: "0", dampen: 1s}}
  - {at: 11600ms, id: lost, kill: n1}
expect:
  never: [{id: banned, that: "active(app) > 0", from: lost}]
  eventually: [{id: replaced, that: "fenced(n1)", after: lost, within: 20s, hold: 5s}]
  sometimes: [{id: ran, that: "owner(app) == n2"}]
