# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-unfences-itself-while-it-is-being-fenced
summary: A rebooted node unfences itself on one storage device while its peer fences it on another. It is fenced again and again, and the recovery is delayed.
tags: [no-fence-loop, two-node, storage-fencing]
seeds: 1..50
limit: 6m
protocol-levels: {from: 2}
outcome: fail

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: export, agent: "sim:storage"}
    - {id: san, agent: "sim:storage"}
  fencing-topology: {n1: [[export, san]]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, fail-device: {device: san}, for: 7s}
  - {at: 5s, id: crash, crash: {node: n1, down-for: 1s, boots-in: 8s}}
  - {at: 6s, partition: [[n1], [n2]], for: 2m}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: back-while-fenced, that: "up(n1) and fence_attempts(n1) > 1"}
