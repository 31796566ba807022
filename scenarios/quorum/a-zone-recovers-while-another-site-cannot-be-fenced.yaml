# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-zone-recovers-while-another-site-cannot-be-fenced
summary: The site of the coordinator is cut off and cannot be fenced. Another zone still recovers its own resource, while one without a scope waits.
tags: [quorum]
seeds: 1..50
limit: 4m

cluster:
  nodes:
    w1: {zone: west}
    w2: {zone: west}
    e1: {zone: east}
    e2: {zone: east}
    n1: {zone: north}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: shared, agent: "ocf:heartbeat:Dummy", prefer: {w1: 100}}
    - {id: western, agent: "ocf:heartbeat:Dummy", meta: {quorum-scope: west}}
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 1s, meta: {quorum-scope: east}}

steps:
  - {at: 8s, edit: property set batch-limit=5}
  - {at: 14s, fail-device: {device: pdu, how: error}}
  - {at: 15s, id: cut, partition: [[w1, w2], [e1, e2, n1]]}
  - {at: 25s, id: dies, fail-resource: {id: app, how: die}}
  - {at: 25100ms, id: dead, edit: property set node-action-limit=5}
  - {at: 45s, id: mend, heal: all}

expect:
  always:
    - {id: west-serves, that: "running(western)", from: cut, until: mend}
    - {id: shared-waits, that: "active(shared) == 0", from: dies, until: mend}
  eventually:
    - {id: recovers, that: "running(app)", after: dead, within: 8s, hold: 5s}
    - {id: all-run, that: "running(shared) and running(western)", after: mend, within: 30s}
  sometimes:
    - {id: coordinator-lost, that: "dc == w1"}
