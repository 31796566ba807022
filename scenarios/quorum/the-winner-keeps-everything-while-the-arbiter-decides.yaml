# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-winner-keeps-everything-while-the-arbiter-decides
summary: A pair splits, and its arbiter is slow. The winner stops no resource, and its clients keep their locks, leads and leases.
tags: [failover, workload]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter}
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

workload:
  - {id: lockers, kind: dlm-locks, clients: 4, keys: 2, think: exp(1s), from: 3s, until: 25s}
  - {id: leaders, kind: state-holder, clients: 4, keys: 2, think: exp(3s), from: 3s, until: 25s}
  - {id: voters, kind: voters, clients: 4, keys: 1, think: exp(1s), from: 3s, until: 25s}

steps:
  - {at: 6s, fail-witness: {how: slow, takes: 200ms}}
  - {at: 10s..11s, id: split, for: 20s, partition: [[n1], [n2]]}

expect:
  always:
    - {id: winner-goes-on, that: "ousted(n1) == 0 and owner(db) == n1", from: split}
  eventually:
    - {id: recovered, that: "owner(web) == n1", after: split, within: 15s}
  sometimes:
    - {id: undecided, that: "members(n1) == n1 and not quorate(n1)", from: split}
    - {id: loser-is-told, that: "ousted(n2) > 0"}
