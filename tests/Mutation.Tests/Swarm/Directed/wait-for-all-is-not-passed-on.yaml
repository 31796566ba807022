# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: wait-for-all-is-not-passed-on
summary: Two of three nodes start without a link to the third. With wait-for-all they have no quorum.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
  quorum: {wait-for-all: true}
steps:
  - {at: 0s, for: 10s, partition: [[n1, n2], [n3]]}
expect:
  invariants: [single-dc]
