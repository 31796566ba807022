# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-monitor-of-the-stopped-role-finds-a-disabled-resource
summary: Somebody starts a disabled resource by hand. A monitor of the role Stopped finds it, and the cluster stops it.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: app
      agent: "ocf:heartbeat:Dummy"
      meta: {target-role: Stopped}
      watch: {monitors: [{interval: 3s, role: Stopped}]}

steps:
  - {at: 10s, id: start, by-hand: {id: app, node: n2, action: start}}

expect:
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
  eventually:
    - {id: stopped, that: "active(app) == 0", after: start, within: 10s, hold: 10s}
  sometimes:
    - {id: runs, that: "active(app) == 1"}
