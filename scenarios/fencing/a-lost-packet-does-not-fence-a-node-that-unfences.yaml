# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lost-packet-does-not-fence-a-node-that-unfences
summary: Links lose packets and retransmit slowly. The announcement of the restart after unfencing still arrives, so n3 is fenced only once.
tags: [fencing, unfencing]
seeds: 1..200

cluster:
  nodes: [n1, n2, n3]
  timing: {join: 250ms}
  fencing: [{id: san, agent: "sim:storage", off-takes: 1s..2s, status-takes: 1500ms..2s}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

network:
  default: {loss: 2%}

steps:
  - {at: 10s, id: lost, kill: {node: n3, down-for: 10s}}

expect:
  always:
    - {id: fenced-once, that: "fence_attempts(n3) <= 1"}
  eventually:
    - {id: back, that: "has_storage(n3) and owner(db) == n3", after: lost, within: 30s, hold: 15s}
  sometimes:
    - {id: member-without-storage, that: "quorate(n3) and not has_storage(n3)"}
