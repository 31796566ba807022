# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-zone-without-a-carrier-wins-against-half-a-zone
summary: Half of one zone is off when the only node of the other zone is unplugged. Only that node can get quorum, so it waits and then fences the healthy one.
tags: [fencing]
seeds: 1..50
limit: 3m

cluster:
  nodes: {n1: {zone: east}, n2: {zone: east}, n3: {zone: west}}
  quorum: {disk: {device: "/dev/qa"}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, power-off: n1}
  - {at: 20s, id: cable, unplug: n3}

expect:
  always: [{id: waits, that: "not fenced(n2)", until: 26s}]
  eventually: [{id: takes-over, that: "running(app) and owner(app) == n3", after: cable, within: 20s}]
  sometimes: [{id: fenced, that: "fenced(n2)"}]
