# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-busy-fence-device-does-not-make-its-partner-fence-again
summary: One of two storage devices of a level keeps timing out behind a slow request. Each retry asks for the state first, and cuts only the path that is still open.
tags: [fencing, topology]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  properties: {fencing-timeout: 3s}
  fencing:
    - {id: export, agent: "sim:storage"}
    - {id: san, agent: "sim:storage"}
  fencing-topology: {n1: [[export, san]]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  # Only some simulated devices go on with a request that has timed out, so the faults are repeated.
  - {at: 2s, every: 1m, times: 4, fail-device: {device: export, how: slow, takes: 30s, count: 1}}
  - {at: 3s, every: 1m, times: 4, unplug: n1, for: 40s}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: retried, that: "fence_attempts(n1) > 2"}
