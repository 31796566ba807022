# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-outdated-copy-confirms-an-attribute
summary: n2 restarts without a link, so its copy of the state is not current. It must not confirm that an attribute is removed.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
steps:
  - {at: 3s, for: 7s, attribute: {node: n2, name: weak}}
  - {at: 5s, for: 10s, unplug: n2}
  - {at: 5s, disk: {node: n2, how: replaced, takes: 1s}}
expect:
  invariants: [operators-answered]
