# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-first-start-beside-a-stalled-disk-keeps-quorum
summary: A node starts for the first time while the disk of a member stalls. The new node has no vote yet, so it waits for that member, and the service goes on.
tags: [zones, disk]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {zone: east}, n2: {zone: west}, n3: {zone: west}}
  properties: {startup-fencing: false}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 0s, power-off: n2}
  - {at: 3s, disk: {node: n3, how: stall}, for: 60s}
  - {at: 3s, power-on: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: keeps-quorum, that: "quorate(n1)", from: 3s}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    - {id: joins, that: "members == all", within: 90s}
  sometimes:
    - {id: first-start, that: "up(n2) and hampered(n3)"}
