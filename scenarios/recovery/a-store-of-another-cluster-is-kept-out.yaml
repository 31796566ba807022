# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-store-of-another-cluster-is-kept-out
summary: Two reinstalled nodes have no evidence of the cluster, and found another one. When n1 returns with the old data it stands down, and undoes none of their commands. It joins once its disk is empty.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 15s, power-off: all}
  - {at: 20s, disk: {node: [n2, n3], how: reinstalled}}
  - {at: 20s, for: 40s, unplug: n1}
  - {at: 50s, config: {disable: app}}
  - {at: 61s, id: back, power-on: n1}
  - {at: 100s, kill: {node: [n2, n3], down-for: 1s}}
  - {at: 130s, id: wiped, disk: {node: n1, how: replaced}}

expect:
  never:
    - {id: joined, that: "quorate(n1)", from: back, until: wiped}
    - {id: disabled-resource-runs, that: "active(app) > 0", from: back}
  always: [{id: goes-on, that: "quorate(n2)", from: 115s, until: wiped}]
  eventually: [{id: whole, that: "members == all and quorate(n1)", after: wiped, within: 20s, hold: 5s}]
  sometimes:
    - {id: returned, that: "members(n1) == [n1]", from: back, until: wiped}
