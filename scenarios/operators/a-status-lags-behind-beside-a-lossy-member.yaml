# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# With some seeds the coordinator still waits for the report of n3. With others n3 has yet to learn that it is out.
ocf: 1
name: a-status-lags-behind-beside-a-lossy-member
summary: A member's links stay lossy, and another member restarts. The service goes on, while the status of a node may lag behind.
tags: [operator, gray-failure]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 5s}
  fencing: [{id: san, agent: fence_scsi}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 5s, link: {from: n3, both-ways: true, loss: 55%, latency: 0ms..400ms}}
  - {at: 10s, id: restart, restart: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: serves, that: "done(restart) and running(app)", after: restart, within: 3m}
  sometimes:
    - {id: restarts, that: "not member(n2)", from: 10s}
