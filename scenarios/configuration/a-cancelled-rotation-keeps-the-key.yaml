# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-cancelled-rotation-keeps-the-key
summary: A key rotation waits for a node that has crashed just after its start. An operator cancels it, so it does not go on when that node is back.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

steps:
  - {at: 10s, id: rotate, rotate-key: n1}
  - {at: 10040ms..10060ms, crash: {node: n3, down-for: 6s}}
  - {at: 14s, id: cancel, cancel-procedure: n2}
  - {at: 60s, id: again, rotate-key: n1}

expect:
  always:
    - {id: serves, that: "owner(web) == n1", from: rotate}
    - {id: unchanged, that: "change(n1) == 0", until: again}
  eventually:
    - {id: rotated, that: "change(n3) == 2", after: again, within: 20s}
  sometimes:
    - {id: returns, that: "members(n1) == all", from: cancel, until: again}
