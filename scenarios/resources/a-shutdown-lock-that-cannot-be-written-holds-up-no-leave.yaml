# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-shutdown-lock-that-cannot-be-written-holds-up-no-leave
summary: n2 begins to leave just as its peer dies. It may commit nothing alone, so it stops its resource without the lock.
tags: [resources]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  properties: {shutdown-lock: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 1ms}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 8s, id: loss, power-off: n1}
  - {at: 8100ms, leave: n2}

expect:
  never:
    - {id: fenced, that: "fenced(n2)"}
  eventually:
    - {id: left, that: "not up(n2) and active(app) == 0", after: loss, within: 15s}
  sometimes:
    - {id: alone, that: "fenced(n1) and running(app)"}
