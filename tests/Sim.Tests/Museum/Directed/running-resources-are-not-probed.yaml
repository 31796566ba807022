# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: running-resources-are-not-probed
summary: The daemon of the owner restarts while an operator moves its resource. Only a probe shows that the resource still runs there.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
  timing: {token: 3s, fast-detection: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
steps:
  - {at: 5s, kill: {node: n3, down-for: 500ms}}
  - {after: 100ms, for: 10s, move: {resource: app, to: n2}}
expect:
  invariants: [no-split-brain, fence-before-takeover]
