# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-wiped-node-is-added-again
summary: n4 is removed while it is off, and wiped. It runs no daemon until it is added again, with an empty store and a key that was rotated meanwhile.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

steps:
  - {at: 5s, power-off: n4}
  - {at: 20s, remove-node: n4}
  - {at: 20s, wipe-node: n4}
  - {at: 30s, id: boot, power-on: n4}
  - {at: 35s, rotate-key: n1}
  - {at: 60s, id: add, add-node: n4}

expect:
  always:
    - {id: serves, that: "owner(web) == n1", from: 4s}
    - {id: has-no-daemon, that: "not up(n4)", from: boot, until: add}
  eventually:
    - {id: votes, that: "quorate(n4) and change(n4) == 5", after: add, within: 20s, hold: 5s}
  sometimes:
    - {id: rotated, that: "change(n1) == 3"}
