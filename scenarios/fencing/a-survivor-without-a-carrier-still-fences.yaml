# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-survivor-without-a-carrier-still-fences
summary: The nodes of a pair are joined by a direct cable, so one loses its carrier when the other dies. It waits, and then takes over.
tags: [fencing, two-node]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 20s, id: lost, power-off: n2}
  - {at: 20s, unplug: n1}

expect:
  always:
    - {id: waits, that: "not fenced(n2)", until: 32s}
  eventually:
    - {id: takes-over, that: "running(app) and owner(app) == n1", after: lost, within: 20s}
  sometimes:
    - {id: fenced, that: "fenced(n2)"}
