# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-fenced-node-is-rebooted-after-it-was-seen-off
summary: The cluster process of n3 dies. Both power supplies of n3 are cut and given back, and n3 joins again without an operator.
tags: [fencing, topology]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: left, agent: "sim:power-switch", action: reboot, off-takes: 100ms..1s}
    - {id: right, agent: "sim:power-switch", action: reboot, off-takes: 1s..2s}
  fencing-topology: {all: [[left, right]]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {when: owner(app) == n3 and stable, after: 1s..2s, id: death, kill: n3}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
    - {id: fenced-once, that: "fence_attempts(n3) <= 2"}
  eventually:
    - {id: back, that: "fence_attempts(n3) == 2 and members == all and running(app)", after: death, within: 60s}
  sometimes:
    - {id: seen-off, that: "fence_attempts(n3) == 2 and not powered(n3)"}
