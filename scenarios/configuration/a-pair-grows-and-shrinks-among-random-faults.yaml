# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-grows-and-shrinks-among-random-faults
summary: Three nodes become a pair and three again, twice, among crashes, partitions and slow disks, with locks, groups and the state in use.
tags: [configuration, chaos, workload]
seeds: [1..10, 11..20, 21..50]
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 200ms..2s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n3: 1000}}
    - {id: vm, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true}, prefer: {n2: 1000}}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: lockers, kind: dlm-locks, clients: 4, keys: 2, think: exp(500ms), from: 2s, until: 40s}
  - {id: members, kind: group-member, clients: 3, keys: 2, think: exp(500ms), from: 2s, until: 40s}
  - {id: leaders, kind: state-holder, clients: 2, keys: 1, think: exp(1s), from: 2s, until: 40s}

steps:
  - {at: 4s, id: swarm, for: 35s, chaos: {mean-gap: 5s, then: heal-core}}
  - {at: 3s..8s, reconfigure: {without: [n3], two-node: true}}
  - {at: 10s..16s, reconfigure: {}}
  - {at: 18s..26s, reconfigure: {without: [n2], two-node: true}}
  - {at: 28s..36s, reconfigure: {}}

expect:
  always:
    - {id: once, that: "active(db) <= 1"}
  eventually:
    # If the chaos freezes one node of the pair as the other leaves, nobody fences it, and it still counts its locks.
    - {id: over, that: "done(swarm) and (locks(any) == 0 or hampered(any))", after: swarm, within: 4m, hold: 2s}
  sometimes:
    - {id: fenced-between-changes, that: "fenced(any) and change(n1) != change(n3)"}
    - {id: all-changes, that: "change(n1) == 4"}
