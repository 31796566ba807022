# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: in-maintenance-mode-an-election-waits-for-a-lost-holder
summary: A node loses its power in maintenance mode, and is not fenced. The elections that its clients have won stay vacant.
tags: [operators-answered, fencing]
seeds: 1..50
limit: 4m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: 10.0.3.1}}
  properties: {maintenance-mode: true}
  fencing: [{id: pill, agent: fence_poison_pill}]

workload:
  - {id: leaders, kind: state-holder}

steps:
  - {at: 2s, power-off: n1}

expect:
  invariants: [default, operators-answered]
  eventually:
    - {id: forms, that: "quorate(n1) and quorate(n2)", within: 2s}
  always:
    - {id: not-fenced, that: "fence_attempts(n1) == 0"}
  sometimes:
    - {id: survives, that: "quorate(n2) and not powered(n1)", from: 10s}
