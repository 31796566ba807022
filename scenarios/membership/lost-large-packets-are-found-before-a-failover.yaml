# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: lost-large-packets-are-found-before-a-failover
summary: Routine probes show that a member gets no large packets. It stays while that harms nothing, and does not delay the next failover.
tags: [gray, mtu]
seeds: [1..30, 31..50]
limit: 2m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n5: 100}}

steps:
  - {at: 3s, link: {to: n3, drop-larger: 176B}, for: 50s}
  - {at: 30s..31s, id: dead, power-off: n5}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n1) or fenced(n2) or fenced(n4)"}
    - {id: fenced-without-harm, that: "fenced(n3)", until: dead}
  eventually:
    - {id: recovered, that: "running(app) and fenced(n5)", after: dead, within: 3s}
  sometimes:
    - {id: left-out, that: "fenced(n3)"}
