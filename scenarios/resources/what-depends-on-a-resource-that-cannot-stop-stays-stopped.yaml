# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: what-depends-on-a-resource-that-cannot-stop-stays-stopped
summary: The database cannot stop on n1, which has most votes and so cannot be fenced. The application was stopped for the move, and stays so.
tags: [agent]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {votes: 3}, n2: {}, n3: {}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}
  constraints: [{order: "db then app"}]

steps:
  - {at: 10s, fail-resource: {id: db, action: stop, how: fail, count: 1}}
  - {at: 11s, id: move, move: {resource: db, to: n2}}

expect:
  never:
    - {id: stays-stopped, that: "running(app)", from: 20s}
  eventually:
    - {id: stopped, that: "not running(app)", after: move, within: 9s}
  sometimes:
    - {id: ran, that: "running(app)"}
