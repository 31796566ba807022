# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-action-that-is-lost-with-its-node-has-no-outcome
summary: The process of a node dies in the middle of a start. That is no failure of the resource, and no other node starts it before the fencing.
tags: [resources, fencing]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 8s}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]

agents: [{agent: "ocf:heartbeat:Dummy", start: 5s}]

steps:
  - {at: 4s, id: lost, kill: n3}

expect:
  never: [{id: no-failure, that: failcount(app) > 0}]
  always: [{id: fenced-first, that: owner(app) == n1 or owner(app) == n2 implies fenced(n3)}]
  eventually: [{id: recovered, that: running(app) and fenced(n3), after: lost, within: 20s}]
  sometimes: [{id: nothing-runs-meanwhile, that: down(n3) and not fenced(n3) and active(app) == 0}]
