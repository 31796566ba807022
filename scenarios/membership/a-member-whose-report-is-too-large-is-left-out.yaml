# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-whose-report-is-too-large-is-left-out
summary: The large packets of a member are lost, and with them its report to the coordinator. Probes show which of the two is at fault.
tags: [gray, mtu]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n5: 100}}
    - {id: r1, agent: "ocf:heartbeat:Dummy"}
    - {id: r2, agent: "ocf:heartbeat:Dummy"}
    - {id: r3, agent: "ocf:heartbeat:Dummy"}
    - {id: r4, agent: "ocf:heartbeat:Dummy"}
    - {id: r5, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, link: {from: n3, drop-larger: 175B}, for: 30s}
  - {at: 5s..6s, id: dead, power-off: n5}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n1) or fenced(n2) or fenced(n4)"}
  eventually:
    - {id: recovered, that: "running(app) and fenced(n5)", after: dead, within: 10s}
  sometimes:
    - {id: left-out, that: "fenced(n3)"}
