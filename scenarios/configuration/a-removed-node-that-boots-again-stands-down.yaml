# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-removed-node-that-boots-again-stands-down
summary: Either node of this pair may start alone. n2 is removed, and reboots where n1 cannot reach it. It neither fences nor serves until it is added again.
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
  - {at: 4s, id: remove, remove-node: n2}
  - {at: 15s, for: 60s, unplug: n2}
  - {at: 16s, id: boot, crash: {node: n2, down-for: 1s}}
  - {at: 90s, id: add, add-node: n2}

expect:
  always:
    - {id: serves, that: "owner(web) == n1 and not fenced(any)", from: remove}
    - {id: stands-down, that: "not quorate(n2)", from: boot, until: add}
  eventually:
    - {id: added, that: "members(n1) == all and quorate(n2)", after: add, within: 15s, hold: 5s}
  sometimes:
    - {id: is-back, that: "up(n2) and change(n1) == 1", from: boot}
