# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-half-that-has-left-repeats-no-command
summary: A pair without fencing splits while one node is being removed. Its peer counts it as off and confirms commands alone, so it does not carry out those that clients repeat.
tags: [two-node, reconfigure]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  timing: {token: 5s, fast-detection: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

workload:
  - {id: commands, kind: repeated-orders, via: app, clients: 12, think: exp(200ms), until: 16s}

steps:
  - {at: 2s, edit: "property set fencing-enabled=false"}
  - {at: 9s, reconfigure: {without: [n2]}}
  - {at: 10s, id: split, unplug: n1, for: 8s}

expect:
  always:
    - {id: at-most-one-copy-each, that: "active(app) <= 2"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: both-go-on, that: "quorate(all) and not agreed(members)", from: split}
