# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-recoveries-that-start-together-both-wait
summary: The cluster is recovered on n3, and later on n1. Then both daemons start at once. Neither history descends from the other, so neither node takes quorum until n3 is switched off.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 10s, config: {disable: app}}
  - {at: 15s, power-off: [n1, n2]}
  - {at: 25s, recover: n3}
  - {at: 40s, power-off: n3}
  - {at: 41s, power-on: n1}
  - {at: 60s, recover: n1}
  - {at: 70s, kill: {node: n1, down-for: 30s}}
  - {at: 71s, power-on: n3}
  - {at: 95s, kill: {node: n3, down-for: 5s}}
  - {at: 140s, id: chosen, power-off: n3}
  - {at: 170s, disk: {node: [n2, n3], how: replaced}}

expect:
  never: [{id: serves, that: "quorate(n1) or quorate(n3)", from: 96s, until: chosen}]
  eventually: [{id: goes-on, that: "quorate(n1)", after: chosen, within: 10s, hold: 5s}]
  sometimes:
    - {id: both, that: "members(n1) == [n1] and members(n3) == [n3]", from: 100s, until: chosen}
