# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-small-sites-outvote-a-large-one
summary: Zones are added to a running cluster. Then two sites of one node each win against a site of three, and commit a change.
tags: [quorum]
seeds: 1..50
limit: 4m

cluster:
  nodes: [e1, e2, e3, w1, n1]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {e1: 100, w1: 50}}

steps:
  - {at: 8s, reconfigure: {zones: [east, east, east, west, north]}}
  - {at: 20s, id: cut, partition: [[e1, e2, e3], [w1, n1]]}
  - {at: 35s, id: change, edit: constraint add location app avoids w1}

expect:
  never:
    - {id: winners-fenced, that: "fenced(w1) or fenced(n1)"}
  eventually:
    - {id: fails-over, that: "owner(app) == w1", after: cut, within: 12s}
    - {id: commits, that: "owner(app) == n1", after: change, within: 15s}
  sometimes:
    - {id: outvoted, that: "up(e1) and quorate(w1) and not quorate(e1) and owner(app) == e1"}
