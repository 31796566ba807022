# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-new-scope-waits-for-the-site-that-ran-the-resource
summary: A resource gets another scope while its former zone is cut off and keeps it running. It starts in the new zone only after the fencing.
tags: [quorum]
seeds: 1..50
limit: 4m

cluster:
  nodes:
    e1: {zone: east}
    e2: {zone: east}
    n1: {zone: north}
    w1: {zone: west}
    w2: {zone: west}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", meta: {quorum-scope: west}}

steps:
  - {at: 9s, for: 25s, fail-device: {device: pdu, how: error}}
  - {at: 10s, id: cut, partition: [[w1, w2], [e1, e2, n1]]}
  - {at: 15s, id: change, edit: resource update app meta quorum-scope=east}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: moves, that: "owner(app) == e1 or owner(app) == e2", after: change, within: 90s}
  sometimes:
    - {id: kept, that: "done(change) and running(app) and not quorate(w1) and not fenced(any)"}
