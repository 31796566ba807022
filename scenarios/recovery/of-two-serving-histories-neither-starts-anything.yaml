# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: of-two-serving-histories-neither-starts-anything
summary: Two recoveries serve on both sides of a cut. Once they hear each other a resource that is enabled stays stopped, until n3 is switched off.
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
  - {at: 70s, for: 30s, unplug: n3}
  - {at: 71s, power-on: n3}
  - {at: 105s, id: wanted, config: {enable: app}}
  - {at: 140s, id: chosen, power-off: n3}
  - {at: 170s, disk: {node: [n2, n3], how: replaced}}

expect:
  never: [{id: starts, that: "active(app) > 0", from: wanted, until: chosen}]
  sometimes: [{id: both, that: "quorate(n1) and quorate(n3)", from: wanted}]
  eventually: [{id: goes-on, that: "owner(app) == n1", after: chosen, within: 10s, hold: 5s}]
