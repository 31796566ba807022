# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-service-that-was-moved-by-hand-waits-for-a-late-member
summary: The node to which an operator has moved a service misses the request to probe. The service is not started before its answer.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  properties: {resource-stickiness: 100}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}, monitor: 2s, prefer: {n1: 10}}
steps:
  - {at: 5s, id: repair, for: 10s, maintenance: n1}
  - {at: 8s, by-hand: {id: web, node: n3, action: move}}
  - {at: 15s, suspend: [n3], for: 1ms}
expect:
  eventually:
    - {id: is-adopted, that: "done(repair) and owner(web) == n3 and running(web)", after: repair, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(web) > 0"}
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
