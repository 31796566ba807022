# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-moves-right-after-its-start
summary: With shutdown-lock, a better node becomes available while a resource starts. The resource is stopped as soon as it runs and started there, which prolongs the outage.
tags: [no-needless-fencing, placement, shutdown-lock]
seeds: 1..50
limit: 6m
outcome: fail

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
  sometimes:
    - {id: starts-elsewhere, that: "active_on(n1, app) == 1", from: leave}
