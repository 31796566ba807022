# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Likely cause: the ban has passed to the new id of the group. The full disk has kept the new cluster file from being written,
# so the node restarts with the former id, and starts the resource before it has applied the change again.
# Remedy: make room on the disk before a restart.
ocf: 1
name: a-restart-with-an-outdated-file-forgets-a-regrouped-ban
summary: A banned resource is regrouped while the disk is full, and the cluster process is killed. The next one starts the resource.
tags: [operators-answered, reconfigure, disk]
seeds: 1..50
limit: 2m
outcome: fail

cluster:
  nodes: [n1]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 0s, for: 2s, disk: {node: n1, how: no-space}}
  - {at: 0s, ban: {node: n1, resource: app}}
  - {at: 0s, reconfigure: {regroup: app}}
  - {at: 1s, kill: {node: n1, down-for: 1ms}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "quorate(n1)", within: 10s}
  sometimes:
    - {id: changed, that: "change(n1) == 1"}
