# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: unfencing-ends-during-an-upgrade
summary: Before an upgrade is complete a fenced node is unfenced and restarts for that. It is not fenced again for that restart.
tags: [fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: san, agent: "sim:storage", off-takes: 1s..2s, status-takes: 2s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", clone: {}}

protocol-levels:
  from: 2

steps:
  - {at: 10s, id: killed, kill: {node: n1, down-for: 10s}}
  - {at: 3m, upgrade: all}

expect:
  always:
    - {id: no-loop, that: "fence_attempts(all) < 3"}
  eventually:
    - {id: back, that: "active(app) == 3 and done(killed)", after: killed, within: 1m, hold: 90s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
