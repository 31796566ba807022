# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-with-a-slow-disk-holds-up-no-start
summary: A remote node with a slow disk takes no view in time, and each new attempt would cancel its delayed fencing. After three it stays out, is fenced, and the service starts.
tags: [remote, gray-failure]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {votes: 3}, n2: {}, x1: {remote: true}}
  timing: {token: 500ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 500ms}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, crash: {node: n1, down-for: 1s, boots-in: 7s}}
  - {at: 6s, id: slow, disk: {node: x1, how: slow, takes: 2s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    - {id: recovers, that: "running(app) and quorate(n1)", after: slow, within: 60s, hold: 5s}
  sometimes:
    - {id: quorum-returns, that: "quorate(n1) and hampered(x1)", from: slow}
