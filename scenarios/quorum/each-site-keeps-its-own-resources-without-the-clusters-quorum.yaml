# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: each-site-keeps-its-own-resources-without-the-clusters-quorum
summary: Two sites lose their link. Each keeps the resources of its own scope, restarts none, and stops them when it loses its own quorum too.
tags: [quorum]
seeds: 1..50
limit: 4m

cluster:
  nodes:
    e1: {zone: east}
    e2: {zone: east}
    w1: {zone: west}
    w2: {zone: west}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: shared, agent: "ocf:heartbeat:Dummy"}
    - {id: kept, agent: "ocf:heartbeat:Dummy", meta: {quorum-scope: east}}
    - {id: frail, agent: "ocf:heartbeat:Dummy", monitor: 1s, meta: {quorum-scope: east}}
    - {id: western, agent: "ocf:heartbeat:Dummy", meta: {quorum-scope: west}}

steps:
  - {at: 10s, id: cut, partition: [[e1, e2], [w1, w2]]}
  - {at: 15s, id: dies, fail-resource: {id: frail, how: die}}
  - {at: 25s, id: apart, partition: [[e1, e2], [w1], [w2]]}
  - {at: 40s, id: mend, heal: all}

expect:
  always:
    - {id: east-serves, that: "running(kept)", from: cut}
    - {id: west-serves, that: "running(western)", from: cut, until: apart}
  eventually:
    - {id: nothing-starts, that: "active(shared) == 0 and active(frail) == 0", after: dies, within: 3s, hold: 20s}
    - {id: west-stops, that: "active(western) == 0", after: apart, within: 8s}
    - {id: all-run, that: "running(shared) and running(frail) and running(western)", after: mend, within: 20s}
  sometimes:
    - {id: no-quorum, that: "running(kept) and not quorate(e1) and not quorate(w1)"}
