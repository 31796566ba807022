# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: programs-keep-what-they-hold-through-changes
summary: Resources, constraints, timeouts and votes change under load. No program loses a lock, a seat or a message, and no other resource stops.
tags: [configuration, workload]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
    - {id: spare, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}
    - {id: cache, agent: "ocf:heartbeat:Dummy"}

workload:
  - {id: lockers, kind: dlm-locks, clients: 4, keys: 2, think: exp(400ms), from: 3s, until: 36s}
  - {id: members, kind: group-member, clients: 4, keys: 2, think: exp(400ms), from: 3s, until: 36s}
  - {id: leaders, kind: state-holder, clients: 2, keys: 1, think: exp(2s), from: 3s, until: 36s}
  - {id: voters, kind: voters, clients: 3, keys: 1, think: exp(1s), from: 3s, until: 36s}

steps:
  - {at: 5s, id: first, reconfigure: {remove: cache, reversed: true}}
  - {at: 12s, reconfigure: {prefer: {resource: web, node: n3}, monitor: 1s}}
  - {at: 19s, reconfigure: {token: 2s, votes: [2, 1, 1]}}
  - {at: 27s, id: last, reconfigure: {}}

expect:
  always:
    - {id: no-session-is-lost, that: "ousted(all) == 0 and not fenced(any)"}
    - {id: db-goes-on, that: "owner(db) == n1 and members(n1) == all and quorate(all)", from: first}
  eventually:
    - {id: all-have-it, that: "change(all) == 12 and running(cache) and stable", after: last, within: 10s, hold: 3s}
  sometimes:
    - {id: moved-by-the-constraint, that: "owner(web) == n3"}
    - {id: nodes-differ-under-load, that: "change(n1) != change(n2) and locks(any) > 0"}
