# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Only n1 and n2 have the enable, and both lose their disks. The resource then waits for another enable.
ocf: 1
name: a-lost-enable-leaves-a-regrouped-resource-disabled
summary: A resource is enabled and put into a group while a node is off. The other two lose their disks, so the resource is disabled again.
tags: [converges, disk]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
    - {id: other, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, for: 10s, config: {disable: app}}
  - {at: 8s, power-off: n3}
  - {at: 15s, reconfigure: {regroup: app}}
  - {at: 25s, power-off: [n1, n2]}
  - {at: 26s, disk: {node: n1, how: replaced}}
  - {at: 30s, power-on: n3}
  - {at: 50s, kill: {node: n3, down-for: 1s}}
  - {at: 60s, id: back, disk: {node: n2, how: replaced}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: whole, that: "members == all and running(other)", after: back, within: 2m}
  sometimes:
    - {id: stays-disabled, that: "running(other) and not running(app)", from: 70s}
