# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-burst-of-changes-keeps-no-restarted-node-out
summary: A daemon restarts while the votes change and change back. It and the members find votes on which all can agree, so it joins and is not fenced again.
tags: [fencing, unfencing, reconfigure]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  timing: {token: 2s, consensus: 5s, fast-detection: true}
  fencing:
    - {id: san, agent: fence_scsi, off-takes: 2.5s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, kill: {node: n1, down-for: 1.6s}}
  - {at: 2.5s, id: burst, reconfigure: {votes: [1, 2, 1, 1, 1]}, for: 400ms}
  # The shorter token also shortens the time for which L2 accepts the restart as a reason.
  - {at: 5s, reconfigure: {token: 100ms, votes: [2, 1, 1, 1, 1]}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: once, that: "fence_attempts(n1) < 2"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    # In about 3 of 100 runs the change back crosses the first attempt to join, and a later one succeeds.
    - {id: joins, that: "members == all", after: burst, within: 4s}
  sometimes:
    - {id: fenced, that: "not has_storage(n1)"}
