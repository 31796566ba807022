# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-single-node-on-a-new-disk-keeps-its-former-peer-out
summary: A pair shrinks to one node, which gets a new disk and founds an empty cluster. Its peer is added again with the old data, and stays out until an operator empties its data directory.
tags: [converges, two-node, disk]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, reconfigure: {without: [n2]}, for: 2s}
  - {at: 3s, disk: {node: n1, how: replaced}}
  - {at: 10s, power-off: n2, for: 1ms}
  - {at: 60s, power-on: all}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: alone, that: "running(app) and down(n2)"}
