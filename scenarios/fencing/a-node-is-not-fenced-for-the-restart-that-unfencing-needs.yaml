# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-is-not-fenced-for-the-restart-that-unfencing-needs
summary: A slow device gives n3 its storage back when n3 is a member again. n3 then begins a new life, and the others wait for it, but not when it dies later.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: "sim:storage", off-takes: 1s..2s, status-takes: 1500ms..2s}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 10s, id: lost, kill: {node: n3, down-for: 10s}}
  - {at: 40s, id: dies, power-off: n3}

expect:
  always:
    - {id: fenced-once, that: "fence_attempts(n3) <= 1", until: dies}
  eventually:
    - {id: back, that: "has_storage(n3) and owner(db) == n3", after: lost, within: 20s, hold: 10s}
    - {id: not-awaited-again, that: "running(db) and owner(db) != n3", after: dies, within: 8s}
  sometimes:
    - {id: member-without-storage, that: "quorate(n3) and not has_storage(n3)"}
