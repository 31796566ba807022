# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-order-is-carried-out-once-during-an-upgrade
summary: Programs repeat their orders while three nodes are upgraded. The release before keeps no keys, so none is taken until the last node has the new one.
tags: [operator, upgrade, workload, long]
seeds: 1..100
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: idle, agent: "ocf:heartbeat:Dummy", meta: {target-role: Stopped}}

workload:
  - {id: operators, kind: repeated-orders, via: idle, clients: 5, think: exp(500ms), from: 5s, until: 2m}

steps:
  - at: 12s
    id: roll
    rolling:
      nodes: all
      each:
        - upgrade: $node
        - restart: {node: $node, down-for: 1s..3s}
        - wait: {until: "members == all", for: 2s, within: 2m}
  - {after: 1s, for: 30s, id: swarm, chaos: {mean-gap: 3s, mix: [kill, crash, partition, slow-disk]}}

expect:
  always:
    - {id: stays-stopped, that: "active(idle) == 0"}
  eventually:
    - {id: new-level, that: "done(swarm) and members == all and level(n1) == 2", after: swarm, within: 5m, hold: 5s}
  sometimes:
    - {id: old-level, that: "level(n1) == 1 and level(n2) == 1", during: roll}
