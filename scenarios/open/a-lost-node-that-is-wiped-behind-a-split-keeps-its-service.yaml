# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: n2 forms its old quorum behind the split, which lost-nodes-serve excuses for all but L1. Its new disk
# comes without a reboot, and no-quorum-policy freeze keeps what runs. n1 counts it as off, and cannot hear it.
# No cluster could notice that. A fix must have the swarm heal its last split before two recoveries, or reboot the node.
# Remedy: reboot n2.
ocf: 1
name: a-lost-node-that-is-wiped-behind-a-split-keeps-its-service
summary: A node that was declared lost serves behind a lasting split, and is wiped without a reboot. Its service is frozen there, so it keeps running twice.
tags: [converges, recovery, tie-breaker]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2]
  quorum: {auto-tie-breaker: true, auto-tie-breaker-node: highest}
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 3s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, partition: [[n1], [n2]]}
  - {at: 20s, power-off: all}
  - {at: 21s, power-on: n1}
  - {at: 40s, id: recovery, recover: n1}
  - {at: 45s, power-on: n2}
  - {at: 80s, disk: {node: n2, how: replaced}}

expect:
  always:
    - {id: bounded, that: "active(app) <= 2"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: twice, that: "active(app) == 2", from: recovery}
