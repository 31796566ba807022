# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-is-wiped-right-after-its-removal
summary: The operator reports n4 as wiped while the members still update its tombstone over a slow network. The command must not be left in doubt.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

network:
  default: {latency: 20ms..100ms}

steps:
  - {at: 15s, id: remove, remove-node: n4}
  - {at: 15s, wipe-node: n4}

expect:
  always:
    - {id: serves, that: "owner(web) == n1", from: 10s}
  eventually:
    - {id: is-wiped, that: "not up(n4) and change(n1) == 1", after: remove, within: 20s, hold: 5s}
  sometimes:
    - {id: removed, that: "change(n2) == 1"}
