# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-may-unfence-itself-before-the-slower-device-answers
summary: A level has a quick and a slow storage device. The isolated node restarts and unfences itself at the quick one. One attempt is enough.
tags: [fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: export, agent: "sim:storage", off-takes: 100ms}
    - {id: san, agent: "sim:storage", off-takes: 15s}
  fencing-topology: {all: [[export, san]]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 5s, id: split, for: 60s, partition: [[n1, n2], [n3]]}
  - {at: 9s, kill: {node: n3, down-for: 1s}}

expect:
  always:
    - {id: quorum, that: "quorate(n1)", from: split}
  eventually:
    - {id: recovered, that: "owner(app) == n1 or owner(app) == n2", after: split, within: 25s}
  sometimes:
    - {id: fenced, that: "fenced(n3)"}
