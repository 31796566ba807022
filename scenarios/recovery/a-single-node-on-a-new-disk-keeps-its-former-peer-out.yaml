# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The only configured node has an empty disk, so it founds a cluster with a new id. The store of n2
# is the last copy of the former one. The two logs have no common history, so n2 could join only if one were discarded
# unasked. n1 runs the service meanwhile, and both nodes warn.
# Remedy: move the data directory of n2 away.
ocf: 1
name: a-single-node-on-a-new-disk-keeps-its-former-peer-out
summary: A pair shrinks to one node, which gets a new disk and founds an empty cluster. Its peer is added again with the last copy of the old data, and is kept out.
tags: [two-node, disk]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, reconfigure: {without: [n2]}, for: 5s}
  - {at: 6s, disk: {node: n1, how: replaced}}
  - {at: 10s, power-off: n2, for: 1ms}
  - {at: 60s, power-on: all}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: stays-out, that: "members(n1) == [n1]", from: 10s}
  eventually:
    - {id: starts, that: "running(app)", within: 15s}
  sometimes:
    - {id: alone, that: "running(app) and down(n2)"}
