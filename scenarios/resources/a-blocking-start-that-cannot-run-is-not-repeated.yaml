# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-blocking-start-that-cannot-run-is-not-repeated
summary: A node cannot launch an agent whose failures block. Nothing has run there, so the resource starts on another node.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", on-fail: {start: block}, prefer: {n3: 100}}]

steps:
  - {at: 0s, for: 20s, fail-resource: {id: app, node: n3, how: cannot-run, action: start}}

expect:
  always: [{id: once, that: "failcount(app) <= 1"}]
  eventually: [{id: runs, that: "running(app)", within: 10s, hold: 5s}]
  sometimes: [{id: fails, that: "failcount(app) == 1"}]
