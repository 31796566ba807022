# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A remote node attaches only to a partition with quorum. The first seed has such a late quorum.
ocf: 1
name: a-late-quorum-awaits-a-remote-node-that-has-rebooted
summary: The members wait for an absent one, and a remote node reboots. When an operator ends the wait, the remote node gets time to attach.
tags: [no-needless-fencing, fencing]
seeds: 29003671..29003720
limit: 170s

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, n4: {}, n5: {}, x1: {remote: true}}
  quorum: {wait-for-all: true}
  fencing:
    - {id: pill, agent: fence_poison_pill}
  resources:
    - {id: g1, agent: "ocf:heartbeat:Dummy"}
    - {id: u, agent: "ocf:heartbeat:Dummy"}

steps:
  - id: swarm
    at: 0s
    chaos: {mean-gap: 4s}
    for: 40s
  - at: 0s
    disk: {node: n3, how: full}

expect:
  eventually:
    - {id: over, that: "done(swarm)", after: swarm, within: 120s, hold: 5s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
  always:
    - {id: runs-once, that: "active(g1) <= 1"}
