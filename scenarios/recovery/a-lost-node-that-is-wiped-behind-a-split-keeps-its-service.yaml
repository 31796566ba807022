# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# No cluster can notice the second copy, which the exemptions lost-nodes-serve and surplus-copy count. Reboot n2.
ocf: 1
name: a-lost-node-that-is-wiped-behind-a-split-keeps-its-service
summary: A node that was declared lost serves behind a lasting split, and is wiped without a reboot. Its service is frozen there, and the survivor cannot know that it runs twice.
tags: [recovery, tie-breaker]
seeds: 1..50
limit: 6m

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
