# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-move-waits-for-the-disk-of-the-coordinator-only
summary: The members keep the decision while their agents work, so their slow disks delay neither the move nor a later restart.
tags: [operator, disk]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", monitor: 200ms, prefer: {n2: 100}}]

agents: [{agent: "ocf:heartbeat:Dummy", start: 10ms, stop: 10ms, monitor: 10ms}]

steps:
  - {at: 10s, disk: {node: [n2, n3], how: slow, takes: 150ms}}
  - {at: 12s, id: order, move: {resource: app, to: n3}}
  - {at: 15s..16s, id: failure, fail-resource: {id: app, how: die}}

expect:
  always: [{id: n1-coordinates, that: dc == n1, from: 10s}]
  eventually:
    - {id: moved, that: owner(app) == n3, after: order, within: 70ms}
    - {id: restarted, that: running(app) and failcount(app) == 1, after: failure, within: 270ms}
  sometimes: [{id: it-ran-on-n2, that: owner(app) == n2, from: 10s}]
