# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restored-node-joins-a-recovery-without-the-lost-node
summary: Two of three nodes are restored from a backup, and the third never returns. A recovery on one of them gives both quorum.
tags: [recovery]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  quorum: {wait-for-all: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, backup: n3}
  - {at: 10s, power-off: n1}
  - {at: 20s, restore: [n2, n3]}
  - {at: 60s, id: recovery, recover: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: serves, that: "quorate(n2) and quorate(n3) and running(app)", after: recovery, within: 30s}
  sometimes:
    - {id: waits, that: "up(n2) and up(n3) and not quorate(n2)", from: 50s, until: 59s}
