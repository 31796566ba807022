# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-storage-stack-survives-random-faults-and-changes
summary: Replicated storage, its file system and their users are renamed and regrouped under faults and commands.
tags: [chaos]
seeds: 1..200
limit: 10m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: r0}, monitor: 2s, clone: {promotable: true, notify: true}}
    - id: store
      group:
        - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {directory: /srv}}
        - {id: server, agent: "ocf:heartbeat:anything", params: {binfile: server}}
    - {id: client, agent: "ocf:heartbeat:Dummy"}
    - {id: backup, agent: "ocf:heartbeat:anything", params: {binfile: backup}}
  constraints:
    - {colocation: store with promoted disk}
    - {order: promote disk then store}
    - {order: store then client}
    - {colocation: backup with promoted disk, score: -INFINITY}
steps:
  - {at: 3s, id: swarm, for: 30s, chaos: {mean-gap: 4s}}
  - {at: 3s, chance: 50%, for: 30s, chaos: {mean-gap: 4s, mix: operators, then: nothing}}
  - {at: 3s..30s, chance: 30%, by-hand: {id: disk, node: random, action: promote}}
  - {at: 3s..30s, chance: 30%, by-hand: {id: disk, node: random, action: demote}}
  - {at: 3s..9s, chance: 30%, for: 1s..5s, reconfigure: {rename: store}}
  - {at: 3s..30s, chance: 30%, for: 1s..5s, reconfigure: {rename: disk}}
  - {at: 3s..30s, chance: 30%, for: 1s..5s, reconfigure: {regroup: client}}
  - {at: 3s..30s, chance: 30%, for: 1s..5s, reconfigure: {rename: client}}
  - {at: 25s..30s, chance: 30%, reconfigure: {replace: store}}
expect:
  sometimes:
    - {id: serves, that: running(client)}
  always:
    - {id: mounted-once, that: "active(fs) <= 1"}
  eventually:
    - {id: over, that: "done(swarm)", within: 2m}
