# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: at-level-2-an-early-unfencing-starts-no-fence-loop
summary: At protocol level 2 a rebooted node unfences itself on one storage device while its peer retries on another. The retry keeps what the first device has done.
tags: [fencing, unfencing, two-node]
seeds: 1..50
limit: 6m
protocol-levels: {from: 2}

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
