# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-agent-that-reboots-by-itself-confirms-without-a-status
summary: fence_sbd gets the action reboot. The node is on again at once, and the fencing counts.
tags: [fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: sbd, agent: fence_sbd, action: reboot}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 10}}

steps:
  - {at: 20s, id: loss, partition: [[n1, n2], [n3]], for: 30s}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  eventually:
    - {id: recovered, that: "running(app) and owner(app) != n3", after: loss, within: 10s}
    - {id: back, that: "up(n3) and owner(app) != n3", after: loss, within: 60s}
  sometimes:
    - {id: outage, that: "not up(n3) and active(app) == 0", from: 20s}
