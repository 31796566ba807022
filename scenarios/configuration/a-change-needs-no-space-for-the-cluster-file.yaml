# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-change-needs-no-space-for-the-cluster-file
summary: No node can write its cluster file. All apply a change, and one that restarts with the former file applies it again.
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, for: 40s, disk: {node: all, how: no-space}}
  - {at: 15s, edit: property set batch-limit=4}
  - {at: 25s, id: again, restart: n3}

expect:
  always:
    - {id: stays, that: "running(app) and owner(app) == n1 and not fenced(any)", from: 5s}
  eventually:
    - {id: applied, that: "done(again) and change(n1) == 1 and change(n3) == 1", after: again, within: 15s, hold: 2s}
  sometimes:
    - {id: former, that: "change(n3) == 0", from: again}
