# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-is-not-taken-in-while-its-power-switch-is-at-work
summary: The link of n3 is back while a slow switch cuts its power. n3 does not join, so the resource does not start there only to be cut off.
tags: [fencing, partition]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 8s..20s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 20s..21s, id: cut, for: 2s..5s, partition: [[n1, n2], [n3]]}
  - {when: fenced(n3), after: 5s, id: boot, power-on: n3}

expect:
  never:
    - {id: taken-in, that: "fence_attempts(n3) > 0 and member(n3)", until: boot}
    - {id: others-fenced, that: "fenced(n1) or fenced(n2)"}
  eventually:
    - {id: failover, that: "running(app) and owner(app) != n3", after: cut, within: 25s}
    - {id: back, that: "members == all", after: boot, within: 30s, hold: 5s}
  sometimes:
    - {id: link-is-back-first, that: "done(cut) and not down(n3)", until: boot}
