# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-existing-cluster-that-loses-every-disk-is-not-founded-again
summary: All nodes are reinstalled with a cluster file that has initial-cluster-state existing. They meet, and rightly create no empty cluster.
tags: [quorum]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, edit: "property set initial-cluster-state=existing"}
  - {at: 10s, power-off: all}
  - {at: 11s, id: reinstall, disk: {node: all, how: reinstalled}}

expect:
  always:
    - {id: founds-nothing, that: "not quorate(n1) and not quorate(n2) and not quorate(n3)", from: 11s}
  eventually:
    - {id: boots, that: "up(n1) and up(n2) and up(n3)", after: reinstall, within: 60s, hold: 30s}
  sometimes:
    - {id: served, that: "running(app)"}
