# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: maintenance-holds-a-group-that-runs-in-part
summary: Maintenance of n1 begins while a group stops there. The rest of the group stays, and nothing starts elsewhere.
tags: [maintenance]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - id: storage
      group: [{id: vg, agent: "ocf:heartbeat:Dummy"}, {id: fs, agent: "ocf:heartbeat:Dummy"}]

agents:
  - {agent: "ocf:heartbeat:Dummy", stop: 2s}

steps:
  - {at: 15s, standby: n1}
  - {at: 16s, id: held, maintenance: n1}

expect:
  sometimes:
    - {id: in-part, that: "running(vg) and not running(fs)", from: held}
  always:
    - {id: stays, that: "running(vg)", from: held}
  eventually:
    - {id: starts, that: "running(fs)", within: 14s}
