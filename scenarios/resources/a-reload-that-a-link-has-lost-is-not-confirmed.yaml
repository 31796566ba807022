# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-reload-that-a-link-has-lost-is-not-confirmed
summary: n2 does not hear the coordinator for a while, and the order to reload is lost. Its report of an earlier monitor must not count as the answer.
tags: [operator, one-way]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: web, agent: "ocf:heartbeat:nginx", clone: {}, monitor: 60s}

steps:
  - {at: 19s, fail-resource: {id: web, node: n2, action: monitor, how: slow, takes: 300ms, count: 1}}
  - {at: 20s, config: {refresh: web}}
  - {after: 100ms, for: 1200ms, drop: {from: dc, to: n2}}
  - {at: 20150ms, id: change, config: {reload: web}}

expect:
  never:
    - {id: no-restart, that: "fence_attempts(n2) > 0"}
  sometimes:
    - {id: had-the-old-one, that: "outdated(web) > 0", from: change}
  eventually:
    - {id: has-the-new-one, that: "outdated(web) == 0 and active(web) == 3", after: change, within: 20s, hold: 10s}
