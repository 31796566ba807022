# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: fencing-is-switched-off-and-on-without-a-restart
summary: Clients keep their locks while fencing-enabled changes. Without fencing the locks of an isolated node then expire with its lease.
tags: [configuration, workload]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

workload:
  - {id: lockers, kind: dlm-locks, clients: 4, keys: 2, think: exp(400ms), from: 3s, until: 45s}
  - {id: leaders, kind: state-holder, clients: 2, keys: 1, think: exp(2s), from: 3s, until: 45s}

steps:
  - {at: 8s, id: first, edit: property set fencing-enabled=false}
  - {at: 16s, edit: property set fencing-enabled=true}
  - {at: 26s, edit: property set fencing-enabled=false}
  - {at: 35s, id: last, partition: [[n1, n2], [n3]]}

expect:
  always:
    - {id: clients-go-on, that: "ousted(n1) == 0 and quorate(n1) and ousted(n2) == 0 and quorate(n2) and ousted(n3) == 0 and quorate(n3)", from: first, until: last}
    - {id: db-goes-on, that: "owner(db) == n1 and not fenced(any)", from: first, until: last}
  eventually:
    - {id: lease-expires, that: "done(last) and locks(n3) == 0 and up(n3) and not quorate(n3)", after: last, within: 5s, hold: 10s}
  sometimes:
    - {id: changed-under-load, that: "change(n1) > 0 and locks(any) > 0"}
