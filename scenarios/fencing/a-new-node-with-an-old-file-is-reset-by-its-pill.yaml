# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-new-node-with-an-old-file-is-reset-by-its-pill
summary: A node with an empty data directory and an old cluster file is isolated before it has joined. Its heartbeats have named its watchdog, so its pill confirms.
tags: [fencing, watchdog, reconfigure]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {}, n2: {}, n3: {votes: 3}}
  timing: {token: 10s}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 120s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, edit: "property set batch-limit=2"}
  - {at: 0s, crash: {node: [n1, n2], down-for: 2s}}
  - {at: 13s, partition: [[n1, n3], [n2]]}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  eventually:
    - {id: quorate, that: "quorate(n3)", within: 30s}
  sometimes:
    - {id: isolated, that: "up(n2) and not member(n2)"}
