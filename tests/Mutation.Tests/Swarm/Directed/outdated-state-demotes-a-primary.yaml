# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: outdated-state-demotes-a-primary
summary: The daemon of a single node restarts, and its database runs on. The promotion score is unknown until the log has been read.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: sync}, clone: {promotable: true}}
steps:
  - {at: 5s, disk: {node: n1, how: slow, takes: 200ms}}
  - {at: 5s, every: 5s, times: 4, kill: {node: n1, down-for: 100ms}}
expect:
  invariants: [no-needless-demotion]
