# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: any-cluster-survives-lost-large-packets
summary: The seed draws a cluster of 3 to 9 nodes. One node loses large packets for long enough to be found, while others crash and boot.
tags: [chaos, drawn-cluster, mtu]
seeds: [1..50, 3846]
limit: 20m

cluster: {drawn: {nodes: 3..9}}

network:
  default: {latency: "pareto(300us, 1.1)", loss: 1%, duplicate: 1%, reorder: 2%}

steps:
  - {at: 8s, for: 5s..25s, link: {from: random, both-ways: true, drop-larger: 200B}}
  - {at: 14s, id: swarm, for: 20s, chaos: {mean-gap: 5s, mix: [small-packets, kill, fast-reboot, pause]}}

expect:
  always:
    - {id: once, that: "active(g1) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(g1) <= 1", after: swarm, within: 2m, hold: 2s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
