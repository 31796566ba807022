# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: one-large-site-founds-a-cluster-that-commits
summary: A plain majority starts a new cluster although it only ties by zones. It commits, and so can promote.
tags: [quorum]
seeds: 1..50

cluster:
  nodes: {n1: {zone: east}, n2: {zone: east}, n3: {zone: west}}
  properties: {dc-deadtime: 2s}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", monitor: 3s, clone: {promotable: true}}

steps:
  - {at: 0s, id: absent, power-off: n3}

expect:
  eventually:
    - {id: promotes, that: promoted(db) == 1, after: absent, within: 20s}
  sometimes:
    - {id: fenced, that: fenced(n3)}
  always:
    - {id: one-primary, that: promoted(db) <= 1}
