# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: changes-survive-random-faults
summary: Changes of resources, devices, timeouts and votes among crashes, partitions, failing agents and slow disks, with locks and groups in use.
tags: [configuration, chaos, workload]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 200ms..2s}
    - {id: spare, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 2s}
    - {id: vm, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true}}
    - {id: cache, agent: "ocf:heartbeat:Dummy"}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: lockers, kind: dlm-locks, clients: 4, keys: 2, think: exp(500ms), from: 2s, until: 25s}
  - {id: members, kind: group-member, clients: 3, keys: 2, think: exp(500ms), from: 2s, until: 25s}

steps:
  - {at: 4s, id: swarm, for: 20s, chaos: {mean-gap: 4s, then: heal-core}}
  - {at: 4s, for: 18s, chaos: {mean-gap: 2s, mix: [reconfigure], then: nothing}}

expect:
  always:
    - {id: once, that: "active(db) <= 1 and active(cache) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and locks(any) == 0", after: swarm, within: 4m, hold: 2s}
  sometimes:
    - {id: fenced-between-changes, that: "fenced(any) and change(n1) != change(n2)"}
    - {id: several-changes, that: "change(n1) > 3"}
