# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-without-a-view-does-not-know-what-a-detached-node-runs
summary: The others take over from a detached node. A remote node without contact does not repeat what that node left running.
tags: [true-conditions]
seeds: 1..50 # In seed 9 the coordinator restarts before it learns that it has fenced the detached node.
limit: 40s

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
