# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-single-node-keeps-its-quorum-until-the-second-is-there
summary: A single node adds a second one, which is switched on later. Clients keep their locks, and the pair then survives the first node.
tags: [configuration, workload]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  properties: {dc-deadtime: 2m}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

workload:
  - {id: lockers, kind: dlm-locks, clients: 4, keys: 2, think: exp(400ms), from: 3s, until: 45s}
  - {id: leaders, kind: state-holder, clients: 2, keys: 1, think: exp(2s), from: 3s, until: 45s}

steps:
  - {at: 0s, reconfigure: {without: [n2]}}
  - {at: 5s, power-off: n2}
  - {at: 8s, id: first, reconfigure: {}}
  - {at: 15s, power-on: n2}
  - {at: 60s, id: last, power-off: n1}

expect:
  always:
    - {id: clients-go-on, that: "ousted(n1) == 0 and quorate(n1)", from: first, until: last}
    - {id: db-goes-on, that: "owner(db) == n1 and not fenced(any)", from: first, until: last}
  eventually:
    - {id: joined, that: "members(n1) == all and stable", after: first, within: 50s}
    - {id: failover, that: "done(last) and running(db) and owner(db) != n1", after: last, within: 40s, hold: 5s}
  sometimes:
    - {id: changed-under-load, that: "change(n1) > 0 and locks(any) > 0"}
