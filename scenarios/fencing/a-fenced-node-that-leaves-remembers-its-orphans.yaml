# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-fenced-node-that-leaves-remembers-its-orphans
summary: A node that is fenced from its storage is restarted under maintenance, after its resource was deleted. It stops that instance before it unfences itself.
tags: [fencing, configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 3s, for: 27s, maintenance: n1}
  - {at: 5s, fence: n1}
  - {at: 15s, id: deleted, for: 30s, reconfigure: {remove: app}}
  - {at: 20s..22s, restart: {node: n1, down-for: 1s}}
  - {at: 40s, leave: n1}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: runs-again, that: "done(deleted) and running(app) and owner(app) != n1", after: deleted, within: 1m, hold: 5s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
