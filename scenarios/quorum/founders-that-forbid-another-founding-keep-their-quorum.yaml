# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: founders-that-forbid-another-founding-keep-their-quorum
summary: Two nodes of three found a cluster, and get initial-cluster-state existing in their first view. They keep quorum when the third node is fenced.
tags: [quorum]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}}
  properties: {dc-deadtime: 15s}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, for: 30s, partition: [[n1, n2], [n3]]}
  - {at: 5s, id: forbid, edit: "property set initial-cluster-state=existing"}

expect:
  always:
    - {id: keeps-quorum, that: "quorate(n1)", from: 5s}
  eventually:
    - {id: starts, that: "running(app)", after: forbid, within: 30s}
  sometimes:
    - {id: forbidden, that: "done(forbid)"}
