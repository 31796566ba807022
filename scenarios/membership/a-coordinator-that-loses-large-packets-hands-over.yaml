# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-coordinator-that-loses-large-packets-hands-over
summary: Routine probes show that the large packets of the coordinator are lost. Its successor knows what it runs, so a failover need not wait for its fencing.
tags: [gray, mtu]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n5: 100}}

steps:
  - {at: 3s, link: {from: n1, drop-larger: 230B}, for: 50s}
  - {at: 30s..31s, id: dead, power-off: n5}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n3) or fenced(n2) or fenced(n4)"}
    - {id: fenced-without-harm, that: "fenced(n1)", until: dead}
  eventually:
    - {id: recovered, that: "running(app) and fenced(n5)", after: dead, within: 3s}
  sometimes:
    - {id: failed-over, that: "fenced(n5)"}
