# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: kdump-does-not-confirm-a-node-without-power
summary: A node without power runs no crash kernel. Recovery waits for the timeout of fence_kdump and the next level.
tags: [fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: dump, agent: fence_kdump, timeout: 20s}
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 10}}

steps:
  - {at: 20s, id: loss, power-off: n3}

expect:
  always:
    - {id: waits, that: "active(app) == 0", from: 21s, until: 40s}
  eventually:
    - {id: recovered, that: "running(app) and owner(app) != n3", after: loss, within: 30s}
  sometimes:
    - {id: outage, that: "not up(n3) and active(app) == 0", from: 20s}
