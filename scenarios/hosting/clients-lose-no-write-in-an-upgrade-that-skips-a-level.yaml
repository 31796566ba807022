# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: clients-lose-no-write-in-an-upgrade-that-skips-a-level
summary: Clients write to a database while three nodes are upgraded, crash and are partitioned. No write is lost, and what an operator disabled before stays disabled.
tags: [operator, upgrade, workload]
seeds: 1..50
limit: 10m
protocol-levels: {from: 1, to: 3}

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..3s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy"}
    - {id: batch, agent: "ocf:heartbeat:Dummy"}

workload:
  - {id: clients, kind: kv-register, via: db, clients: 5, keys: 4, rate: 10/s, from: 5s, until: 240s}

steps:
  - {at: 20s, config: {disable: batch}}
  - when: active(batch) == 0 and active(db) == 1
    id: roll
    rolling:
      nodes: all
      each:
        - upgrade: $node
        - restart: {node: $node, down-for: 1s..5s}
        - crash: {node: owner(db), down-for: 5s..15s}
        - wait: {until: "members == all and running(db)", for: 2s, within: 2m}
        - partition: isolate-one
        - wait: {until: "fenced(any) and running(db)", for: 5s, within: 1m}
        - heal: all
        - power-on: all
        - wait: {until: "members == all and running(db)", for: 2s, within: 2m}

expect:
  history:
    - {id: no-write-lost, workload: clients, check: linearizable, per: key}
  always:
    - {id: one-copy, that: "active(db) <= 1"}
    - {id: stays-disabled, that: "active(batch) == 0", from: roll}
  eventually:
    - {id: new-level, that: "done(roll) and level(n1) == 3 and level(n2) == 3 and level(n3) == 3", after: roll, within: 8m, hold: 5s}
  sometimes:
    - {id: failover-between-releases, that: "fenced(any) and running(db) and level(n1) == 1", during: roll}
