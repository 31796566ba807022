# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-dies-in-an-announced-restart-is-fenced
summary: n3 gets its storage back, announces a new life, and loses its power. The others wait for 30 s and then cut it off.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: "sim:storage", off-takes: 1s..2s, status-takes: 2s}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 10s, kill: {node: n3, down-for: 10s}}
  - {when: "fence_attempts(n3) == 1 and quorate(n3) and has_storage(n3)", after: 100ms, id: dies, power-off: n3}

expect:
  never:
    - {id: hasty, that: "fence_attempts(n3) > 1", until: 50s}
  eventually:
    - {id: cut-off, that: "not has_storage(n3) and running(db)", after: dies, within: 35s, hold: 5s}
  sometimes:
    - {id: awaited, that: "not powered(n3) and has_storage(n3)", from: 40s}
