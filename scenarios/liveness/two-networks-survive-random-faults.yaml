# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-networks-survive-random-faults
summary: Each of two networks fails by itself, among all other faults. No node that keeps one good network is fenced.
tags: [network, chaos]
seeds: 1..50
limit: 20m

cluster:
  networks: [lan, backup]
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}

steps:
  - {at: 10s, id: swarm, for: 60s, chaos: {mean-gap: 8s}}
  - {at: 10s, for: 60s, chaos: {mean-gap: 3s, mix: [fail-network], then: nothing}}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: mended, that: "done(swarm) and impaired(n1) == 0", after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: one-is-enough, that: "impaired(n1) >= 4 and members == all"}
