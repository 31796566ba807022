# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-successor-waits-for-the-removal-of-the-dead-node
summary: n3 of three is dead. With n4 the others would lack quorum, so it is refused. After the removal of n3 it is added.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

steps:
  - {at: 0s, reconfigure: {without: [n4]}}
  - {at: 4s, id: death, power-off: n3}
  - {at: 15s, add-node: n4}
  - {at: 30s, id: remove, remove-node: n3}
  - {at: 45s, id: add, add-node: n4}

expect:
  always:
    - {id: serves, that: "owner(web) == n1 and quorate(n1) and not fenced(n4)", from: death}
    - {id: refused, that: "change(n1) == 1", from: death, until: remove}
  eventually:
    - {id: added, that: "quorate(n4) and change(n4) == 3", after: add, within: 15s, hold: 5s}
  sometimes:
    - {id: pair, that: "change(n1) == 2"}
