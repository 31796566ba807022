# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-never-seen-counts-as-off
summary: The owner's daemon ends while its resource runs on, and the others reboot. They have not seen it since, and must fence it.
seeds: 1..20
limit: 2m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
steps:
  - {at: 5s, kill: {node: n3, down-for: 40s}}
  - {at: 5s, crash: {node: [n1, n2], down-for: 1s}}
expect:
  invariants: [no-split-brain, fence-before-takeover]
