# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-missed-another-change-is-reset-by-its-pill
summary: All daemons restart, one with an old cluster file that has the same poison pill. A node is isolated before the first view, and the pill confirms its reset.
tags: [fencing, watchdog, reconfigure]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {}, n2: {}, n3: {votes: 3}}
  timing: {token: 10s}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 120s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 5s, leave: n1}
  - {at: 20s, edit: "property set batch-limit=2"}
  - {at: 25s, kill: {node: [n2, n3], down-for: 1s}}
  - {at: 26s, restart: n1}
  - {at: 26500ms, id: loss, partition: [[n1, n3], [n2]]}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  eventually:
    - {id: recovered, that: "running(app) and owner(app) != n2", after: loss, within: 200s}
  sometimes:
    - {id: fenced, that: "fenced(n2)", from: loss}
