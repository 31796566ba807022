# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: half-of-the-votes-is-enough
summary: Four nodes split into halves. Neither has quorum.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3, n4]
steps:
  - {at: 5s, for: 10s, partition: [[n1, n2], [n3, n4]]}
expect:
  invariants: [single-dc]
