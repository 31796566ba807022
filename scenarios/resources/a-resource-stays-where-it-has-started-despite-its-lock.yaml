# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-stays-where-it-has-started-despite-its-lock
summary: With shutdown-lock, the node of the lock returns in standby, and becomes available while the resource starts elsewhere. The resource stays where it has started.
tags: [placement, shutdown-lock]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  properties: {shutdown-lock: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: ip, agent: "ocf:heartbeat:IPaddr2", prefer: {n1: 100}}
    - {id: app, agent: "ocf:heartbeat:Dummy"}

agents:
  - {agent: "ocf:heartbeat:Dummy", start: 3s}

steps:
  - {at: 5s, id: leave, leave: n2, for: 5s}
  - {at: 5s, standby: [n2, n3], for: 7.5s}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    - {id: stays, that: "active_on(n1, app) == 1", after: leave, within: 15s, hold: 10s}
  sometimes:
    - {id: starts-elsewhere, that: "active_on(n1, app) == 1", from: leave}
