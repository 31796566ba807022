# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# "stop nfs then stop fs" is obeyed, or is not judged as if it were: the planner and the invariant read an order alike.
ocf: 1
name: a-stop-order-holds-when-a-node-comes-back
summary: A node leaves standby, and the clone restarts everywhere. No fault is injected.
tags: [placement]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n2: 5s}}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", clone: {promotable: true, promoted-max: 2, notify: true}}
    - {id: fs, agent: "ocf:heartbeat:Filesystem", clone: {}}
    - {id: nfs, agent: "ocf:heartbeat:nfsserver", prefer: {n1: 100}}
  constraints:
    - {colocation: fs with promoted disk}
    - {colocation: nfs with fs}
    - {order: promote disk then fs}
    - {order: stop nfs then stop fs}

steps:
  - {at: 30s, standby: n2}
  - {at: 60s, unstandby: n2}

expect:
  always:
    - {id: runs-once, that: "active(nfs) <= 1"}
  eventually:
    - {id: starts, that: "running(nfs)", within: 20s}
  sometimes:
    - {id: both-again, that: "active(fs) == 2 and running(nfs)", from: 60s}
