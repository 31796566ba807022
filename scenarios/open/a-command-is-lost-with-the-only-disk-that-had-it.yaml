# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-command-is-lost-with-the-only-disk-that-had-it
summary: One node of a pair enables a resource while its peer is away, and then gets a new disk. The command is lost, and the resource stops again.
tags: [converges, two-node, disk]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, config: {disable: app}}
  - {at: 4s, leave: n2}
  - {at: 8s, id: enable, config: {enable: app}}
  - {at: 12s, disk: {node: n1, how: replaced}}
  - {at: 13s, restart: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: enabled-alone, that: "running(app) and down(n2)", from: enable}
