# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-was-removed-while-off-is-told
summary: n2 of a pair is removed while it is off. When it boots, n1 reports the removal, and n2 remembers that at its next boot.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true, wait-for-all: false}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

steps:
  - {at: 4s, id: death, power-off: n2}
  - {at: 25s, remove-node: n2}
  - {at: 35s, id: boot, power-on: n2}
  - {at: 70s, for: 60s, unplug: n2}
  - {at: 71s, crash: {node: n2, down-for: 1s}}

expect:
  always:
    - {id: serves, that: "owner(web) == n1 and not fenced(n1)", from: death}
    - {id: stands-down, that: "not quorate(n2)", from: boot}
  eventually:
    - {id: removed, that: "change(n1) == 1", after: death, within: 30s}
  sometimes:
    - {id: is-back, that: "up(n2) and change(n1) == 1", from: boot}
