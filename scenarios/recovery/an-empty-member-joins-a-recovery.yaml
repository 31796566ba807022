# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-empty-member-joins-a-recovery
summary: A node with a new disk has had quorum for a moment, and has not caught up, when a peer is lost. It joins the recovery of the third node.
tags: [recovery, disk]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, disk: {node: n2, how: replaced, takes: 10s}}
  - {when: "quorate(n2)", from: 15s, power-off: n1}
  - {at: 50s, id: recovery, recover: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: joins, that: "quorate(n2) and quorate(n3) and running(app)", after: recovery, within: 15s, hold: 5s}
  sometimes:
    - {id: waits, that: "not quorate(n3)", from: 45s, until: 49s}
