# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: nothing-stops-under-a-clone-whose-stop-has-failed
summary: A node leaves, and the stop of a cloned group fails on too many nodes to fence them. What the group needs runs on under its other member.
tags: [order, clone]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 2s}
  resources:
    - {id: base, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - id: stack
      group:
        - {id: fs, agent: "ocf:heartbeat:Dummy"}
        - {id: app, agent: "ocf:heartbeat:Dummy"}
      clone: {}
  constraints:
    - {order: base then stack}

steps:
  - {at: 5s, fail-resource: {id: app, node: [n1, n2], action: stop}, for: 10s}
  - {at: 6s, id: fault, leave: n1}

expect:
  always:
    - {id: base-stays, that: "running(base)", from: fault, until: 8s}
  eventually:
    - {id: starts, that: "active(app) == 3", within: 5s}
  sometimes:
    - {id: stuck, that: "failcount(app) >= 2", from: fault}
