# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-disk-moves-so-that-its-waiting-user-can-run
summary: An application is banned from the only active node, where its disk runs. When the other node ends its standby, the healthy disk moves there, and L2 allows that.
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:heartbeat:Dummy", meta: {resource-stickiness: 100}}
    - {id: app, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - colocation: app with disk
    - order: disk then app

steps:
  - {at: 5s, standby: n2}
  - {at: 10s, ban: {resource: app, node: n1}}
  - {at: 60s, id: back, unstandby: n2}

expect:
  always:
    - {id: once, that: "active(disk) <= 1"}
  recovers:
    - {id: runs, that: "served(app)", after: back, within: 10s}
  sometimes:
    - {id: waits, that: "running(disk) and not running(app)", from: 20s}
