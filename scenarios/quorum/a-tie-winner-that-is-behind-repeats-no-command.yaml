# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-tie-winner-that-is-behind-repeats-no-command
summary: The node that wins ties returns on an empty disk, and loses its peer before it has caught up. It cannot tell a retried command from a new one, so it waits.
tags: [operator, quorum, workload]
seeds: 15..64

cluster:
  nodes: [n1, n2]
  quorum: {auto-tie-breaker: true}
  timing: {token: 5s}
  properties: {no-quorum-policy: ignore}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: idle, agent: "ocf:heartbeat:Dummy", meta: {target-role: Stopped}}

workload:
  - {id: operators, kind: repeated-orders, via: idle, clients: 5, think: exp(500ms), from: 1s, until: 30s}

steps:
  - {at: 5s, disk: {node: n1, how: replaced, takes: 2s}}
  - {at: 7s..9s, id: loss, for: 15s, power-off: n2}

expect:
  always:
    - {id: stays-stopped, that: "active(idle) == 0"}
  eventually:
    - {id: together, that: "done(loss) and members == all", after: loss, within: 2m, hold: 5s}
  sometimes:
    - {id: wins-alone, that: "quorate(n1) and members(n1) == n1", during: loss}
