# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-only-votes-may-fail-its-probe-with-2
summary: "A third node only adds a vote, and lacks the software. It is not fenced, and a failover works."
tags: [failures]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}, avoid: {n3: INFINITY}}

steps:
  - {at: 0s, fail-resource: {id: vip, node: n3, action: monitor, rc: 2}}
  - {at: 0s, fail-resource: {id: vip, node: n3, action: stop, rc: 2}}
  - {at: 60s, id: lost, power-off: n1}

expect:
  never:
    - {id: fenced, that: "fenced(n3)"}
  eventually:
    - {id: serves, that: "owner(vip) == n2", after: lost, within: 20s}
  sometimes:
    - {id: failover, that: "fenced(n1)", from: lost}
