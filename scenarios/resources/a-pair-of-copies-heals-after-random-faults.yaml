# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-of-copies-heals-after-random-faults
summary: Machines, links and the primary server of a pair with an arbiter fail, also during promotions. No operator acts, no write is lost, and all copies stream in the end.
tags: [clone, chaos]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: arbiter}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, action: reboot, off-takes: 200ms..1s}
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 10s, id: swarm, for: 3m, chaos: {mean-gap: 8s, mix: [crash, kill, pause, partition]}}
  - {every: 5s..25s, during: swarm, fail-resource: {id: db, node: primary(db), how: die}}
  - {when: "at_promotion(any)", from: 10s, until: 2m, once: false, times: 6, chance: 50%, after: 0s..400ms, crash: {node: $node, down-for: 5s}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: healed, that: "done(swarm) and writable(db) == 1 and streaming(db) == 1", after: swarm, within: 5m, hold: 3s}
  sometimes:
    - {id: repaired, that: "repairing(db) >= 1", from: swarm}
