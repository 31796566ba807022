# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-knows-its-peer-is-off-does-not-wait
summary: n2 was fenced and stays off. n1 reboots alone, has the power switch confirm that n2 is still off, and is quorate without having seen n2.
tags: [two-node, wait-for-all]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..3s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - at: 20s..22s
    id: gone
    power-off: n2
  - at: 40s..42s
    id: again
    crash: {node: n1, down-for: 5s}

expect:
  always:
    - {id: app-once, that: "active(app) <= 1"}
  eventually:
    - {id: taken-over, that: "running(app) and fenced(n2)", after: gone, within: 15s, hold: 2s}
    - {id: alone-again, that: "quorate(n1) and running(app)", after: again, within: 45s, hold: 10s}
  sometimes:
    - {id: not-running, that: "down(n1) and active(app) == 0"}
