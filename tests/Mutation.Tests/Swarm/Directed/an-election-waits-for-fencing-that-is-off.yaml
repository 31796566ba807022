# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-election-waits-for-fencing-that-is-off
summary: Without fencing, n3 loses its power while its clients hold entries. The clients that wait get them when its lease is over.
seeds: 1..20
cluster:
  nodes: [n1, n2, n3]
  properties: {fencing-enabled: false}
workload:
  - {id: leaders, kind: state-holder, clients: 60, keys: 15, think: 2s..5s, until: 20s}
steps:
  - {at: 10s, power-off: n3}
expect:
  invariants: [operators-answered]
