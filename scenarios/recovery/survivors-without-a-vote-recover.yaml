# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: survivors-without-a-vote-recover
summary: The only voter is lost. A recovery gives a vote to the node where it runs, and both survivors go on.
tags: [recovery]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {}, n2: {votes: 0}, n3: {votes: 0}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, power-off: n1}
  - {at: 20s, id: recovery, recover: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: serves, that: "quorate(n2) and quorate(n3) and running(app)", after: recovery, within: 30s, hold: 5s}
  sometimes:
    - {id: waits, that: "not quorate(n3)", from: 15s, until: 19s}
