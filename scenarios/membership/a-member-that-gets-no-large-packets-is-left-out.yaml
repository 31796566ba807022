# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-that-gets-no-large-packets-is-left-out
summary: A member gets heartbeats and proposals, but no view. When another node dies, probes show the fault, and the others recover without the member.
tags: [gray, mtu]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n5: 100}}

steps:
  - {at: 3s, link: {to: n3, drop-larger: 150B}, for: 30s}
  - {at: 5s..6s, id: dead, power-off: n5}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n1) or fenced(n2) or fenced(n4)"}
  eventually:
    - {id: recovered, that: "running(app) and fenced(n5)", after: dead, within: 10s}
  sometimes:
    - {id: left-out, that: "fenced(n3)"}
