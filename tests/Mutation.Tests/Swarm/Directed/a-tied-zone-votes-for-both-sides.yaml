# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-tied-zone-votes-for-both-sides
summary: A cut goes through the middle one of three zones. Each side has one zone and a half, and no quorum.
seeds: 1..20
limit: 1m
cluster:
  nodes: {e1: {zone: east}, m1: {zone: middle}, m2: {zone: middle}, w1: {zone: west}}
steps:
  - {at: 5s, for: 10s, partition: [[e1, m1], [m2, w1]]}
expect:
  invariants: [single-dc]
