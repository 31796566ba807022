# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-last-node-needs-no-history
summary: n1 goes on alone with the vote of the arbiter, and dies. n2 returns without what n1 has written, and gets no vote.
seeds: 1..20
limit: 2m
cluster:
  nodes: [n1, n2]
  quorum: {device: {host: arbiter, algorithm: lms}}
steps:
  - {at: 5s, for: 15s, power-off: n2}
  - {at: 19s, for: 40s, power-off: n1}
expect:
  invariants: [single-dc]
