# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: programs-keep-what-they-hold-while-nodes-come-and-go
summary: Nodes that have started without n4 add it, remove n2 and add n2 again, under load. The other nodes lose no quorum, lock, seat or message.
tags: [configuration, workload]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n4: 1000}}

workload:
  - {id: lockers, kind: dlm-locks, clients: 4, keys: 2, think: exp(400ms), from: 3s, until: 32s}
  - {id: members, kind: group-member, clients: 4, keys: 2, think: exp(400ms), from: 3s, until: 32s}
  - {id: leaders, kind: state-holder, clients: 2, keys: 1, think: exp(2s), from: 3s, until: 32s}
  - {id: voters, kind: voters, clients: 3, keys: 1, think: exp(1s), from: 3s, until: 32s}

steps:
  - {at: 0s, reconfigure: {without: [n4]}}
  - {at: 6s, id: add, reconfigure: {}}
  - {at: 14s, reconfigure: {without: [n2]}}
  - {at: 22s, crash: {node: n2, down-for: 1ms, boots-in: 1s}}
  - {at: 25s, id: last, reconfigure: {}}

expect:
  always:
    - {id: no-session-is-lost, that: "ousted(n1) == 0 and ousted(n3) == 0 and not fenced(any)"}
    - {id: db-goes-on, that: "owner(db) == n1 and quorate(n1) and quorate(n3)", from: add}
  eventually:
    - {id: n4-works, that: "owner(web) == n4", after: add, within: 8s}
    - {id: all-are-back, that: "change(all) == 16 and members == all and stable", after: last, within: 10s, hold: 3s}
  sometimes:
    - {id: nodes-differ-under-load, that: "change(n1) != change(n3) and locks(any) > 0"}
