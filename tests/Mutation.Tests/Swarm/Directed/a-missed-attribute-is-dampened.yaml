# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-missed-attribute-is-dampened
summary: An attribute of n1 is removed while its disk stalls. n1 applies that when it has fenced its peer, and must not wait for the value to settle.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}]
  constraints: [{location: app if not_defined ready, score: -INFINITY}]
steps:
  - {at: 2s, attribute: {node: n2, name: ready}}
  - {at: 3s, for: 2s, attribute: {node: n1, name: ready, dampen: 1ms}}
  - {at: 5s, for: 5s, disk: {node: n1, how: stall}}
  - {at: 5500ms, for: 15s, power-off: n2}
expect:
  invariants: [no-forbidden-start]
