# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-split-during-a-removal-runs-a-command-twice
summary: A pair without fencing splits while one node is being removed. A command that a client repeats with the same key is carried out twice, so a resource restarts or moves once more.
tags: [operators-answered, two-node, reconfigure]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  timing: {token: 5s, fast-detection: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

workload:
  - {id: commands, kind: repeated-orders, via: app, clients: 12, think: exp(200ms), until: 20s}

steps:
  - {at: 2s, edit: "property set fencing-enabled=false"}
  - {at: 9s, reconfigure: {without: [n2]}}
  - {at: 10s, id: split, unplug: n1, for: 30s}

expect:
  always:
    - {id: at-most-one-copy-each, that: "active(app) <= 2"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: both-go-on, that: "quorate(all) and not agreed(members)", from: split}
