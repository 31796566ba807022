# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-stops-without-the-quorum-of-its-zone
summary: The cluster keeps its quorum while a zone loses its own. The resource of that zone fails over once, then stops, and never leaves the zone.
tags: [quorum]
seeds: 1..50
limit: 4m

cluster:
  nodes:
    w1: {zone: west}
    w2: {zone: west}
    n1: {zone: north}
    e1: {zone: east}
    e2: {zone: east}
    e3: {zone: east}
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", meta: {quorum-scope: east}, prefer: {w1: INFINITY, e1: 200, e2: 100}}

steps:
  - {at: 10s, id: first, power-off: e1}
  - {at: 20s, id: second, power-off: e3}
  - {at: 40s, id: back, power-on: e3}

expect:
  never:
    - {id: outside, that: "owner(app) == w1"}
  eventually:
    - {id: fails-over, that: "owner(app) == e2", after: first, within: 8s}
    - {id: stops, that: "active(app) == 0 and quorate(e2)", after: second, within: 8s, hold: 10s}
    - {id: resumes, that: "running(app)", after: back, within: 60s}
  sometimes:
    - {id: at-home, that: "owner(app) == e1"}
