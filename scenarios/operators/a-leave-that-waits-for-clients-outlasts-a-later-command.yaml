# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-leave-that-waits-for-clients-outlasts-a-later-command
summary: A client orders a node to leave, and others hold that up. What stops then is not blamed on the dry run of a later command.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
    - {id: everywhere, agent: "ocf:heartbeat:Dummy", clone: {}}

workload:
  - {id: watchers, kind: leave-watchers, clients: 8, think: 3s, from: 5s, until: 30s}

steps:
  - {at: 10s, every: 8s, times: 4, for: 4s, config: {disable: app}}
  - {at: 70s, id: back, restart: all}

expect:
  eventually:
    - {id: whole, that: "active(everywhere) == 3 and running(app)", after: back, within: 60s, hold: 3s}
  sometimes:
    - {id: left, that: "active(everywhere) == 2", from: 10s}
  always:
    - {id: once, that: "active(app) <= 1"}
