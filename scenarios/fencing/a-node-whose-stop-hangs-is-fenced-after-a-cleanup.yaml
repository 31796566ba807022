# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-whose-stop-hangs-is-fenced-after-a-cleanup
summary: A stop hangs, and an operator clears the failure during the fencing delay. The stop hangs again, and the node is then fenced.
tags: [fencing]
seeds: 1..50
limit: 12m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot, delay: {n2: 10s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", stop-timeout: 120s, prefer: {n1: 100}}

steps:
  - {at: 15s, fail-resource: {id: app, node: n1, action: monitor, how: hang}}
  - {at: 15s, fail-resource: {id: app, node: n1, action: stop, how: hang}}
  - {when: "fence_attempts(n1) == 1 and quorate(n1) and owner(app) == n2", id: rejoin, wait: {until: "active(app) == 0"}}
  - {when: "done(rejoin)", id: cleanup, config: {cleanup: app}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: recovers, that: "fence_attempts(n1) == 2 and running(app)", after: cleanup, within: 4m}
  sometimes:
    - {id: waits, that: "up(n1) and active(app) == 0", from: cleanup}
