# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pill-on-a-disk-that-is-not-shared-confirms-nothing
summary: n3 restarts with another disk than the others, and is then isolated. It runs on, so nothing is recovered.
tags: [fencing, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 30s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 10}}

steps:
  - {at: 5s, fail-device: {device: pill, how: unshared, from: n3}}
  - {at: 6s, restart: n3}
  - {at: 40s, id: loss, partition: [[n1, n2], [n3]], for: 100s}

expect:
  always:
    - {id: stays, that: "active(app) == 1 and owner(app) == n3", from: 35s}
  eventually:
    - {id: rejoins, that: "done(loss) and members(n1) == all", after: loss, within: 2m}
  sometimes:
    - {id: tried, that: "fence_attempts(n3) > 1"}
