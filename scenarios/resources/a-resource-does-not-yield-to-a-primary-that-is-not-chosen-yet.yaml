# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-does-not-yield-to-a-primary-that-is-not-chosen-yet
summary: The best instance is the last to start. A job that avoids the primary's address must not leave the node of an earlier one.
tags: [placement]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:heartbeat:Stateful", clone: {promotable: true, notify: true}, meta: {target-role: Stopped}}
    - {id: ip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 2000, n2: 1000}}
    - {id: batch, agent: "ocf:heartbeat:Dummy", prefer: {n2: 20}}
  constraints:
    - {order: "promote disk then start ip"}
    - {colocation: "ip with promoted disk"}
    - {colocation: "batch with ip", score: "-INFINITY"}

steps:
  - {at: 5s, fail-resource: {id: disk, node: n1, action: start, how: slow, takes: 3s, count: 1}}
  - {at: 10s, id: enabled, config: {enable: disk}}

expect:
  never:
    - {id: displaced, that: "done(enabled) and active_on(n2, batch) == 0"}
  eventually:
    - {id: served, that: "owner(ip) == n1", after: enabled, within: 15s, hold: 5s}
  sometimes:
    - {id: last, that: "active(disk) == 2 and active_on(n1, disk) == 0"}
