# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: not fully diagnosed. n1 has x1 fenced and then restarts. Afterwards it still has the record of what x1 left
# running when it detached, and asks for the fencing again.
# Remedy: reconnect x1.
ocf: 1
name: a-fenced-node-still-counts-as-detached
summary: A detached node is fenced, and the coordinator restarts. The status still shows what that node had left running.
tags: [true-conditions]
seeds: 1..50
limit: 40s
outcome: fail

cluster:
  nodes: {n1: {}, x1: {remote: true}, x2: {remote: true}}
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: u, agent: "ocf:heartbeat:Dummy", clone: {globally-unique: true, clone-node-max: 2}}

steps:
  - {at: 0s, for: 1s, maintenance-mode: true}
  - {at: 1s, for: 1ms, cluster-stop: n1}
  - {at: 2s, partition: [[n1], [x1], [x2]]}

expect:
  invariants: [default, true-conditions]
  always:
    - {id: keeps-power, that: "powered(x1)"}
  eventually:
    - {id: forms, that: "quorate(n1)", within: 10s}
  sometimes:
    - {id: taken-over, that: "fenced(x1) and up(x2)"}
