# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: outdated-state-promotes-an-old-copy
summary: The standby n1 is cut off while the primary n2 commits without it. n2 dies, and n1 coordinates n3 before it has learnt that its data are old.
seeds: 1..20
limit: 2m
cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: sync}, monitor: 2s, clone: {promotable: true}}
  constraints: [{location: db on n3, score: -INFINITY}]
steps:
  - {at: 3s, for: 5s, move: {resource: db, to: n2}}
  - {at: 15s, for: 20s, fail-device: {device: pdu, how: error}}
  - {at: 15s, for: 15s, partition: [[n1], [n2, n3]]}
  - {at: 22s, for: 40s, leave: n2}
  - {at: 28s, kill: {node: n3, down-for: 4s}}
expect:
  invariants: [no-lost-write]
