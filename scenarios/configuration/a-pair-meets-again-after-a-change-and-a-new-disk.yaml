# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-meets-again-after-a-change-and-a-new-disk
summary: n2 crashes around a change, and n1 later gets a new disk. Only the cluster file of n1 has the revision, and n2 fetches it.
tags: [configuration]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}

steps:
  - {at: 5s, reconfigure: {prefer: {resource: vip, node: n1}, long: true}}
  - {at: 4950ms..5100ms, power-off: n2}
  - {at: 20s, disk: {node: n1, how: replaced}}
  - {at: 25s, id: back, power-on: n2}

expect:
  always:
    - {id: once, that: "active(vip) <= 1"}
  eventually:
    - {id: together, that: "change(n2) == 1 and members == all and running(vip)", after: back, within: 2m, hold: 10s}
  sometimes:
    - {id: apart, that: "change(n1) == 1 and change(n2) == 0", from: back}
