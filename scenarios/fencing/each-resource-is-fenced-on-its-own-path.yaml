# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: each-resource-is-fenced-on-its-own-path
summary: One device takes an export from a lost node, and another device its port. The node keeps its power, and is let in again.
tags: [fencing, unfencing]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: export, agent: "sim:storage", resources: [db]}
    - {id: port, agent: "sim:network", resources: [vip]}
  fencing-topology:
    all: [[export, port]]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}
    - {id: vip, agent: "ocf:heartbeat:Dummy", meta: {requires: network}, prefer: {n3: 100}}

steps:
  - when: owner(db) == n3 and owner(vip) == n3 and stable
    after: 2s
    id: cut
    pause: n3
    for: 10s

expect:
  never:
    - {id: stays-on, that: "not powered(n3)", from: cut}
  sometimes:
    - {id: recovered, that: "running(db) and running(vip) and not has_storage(n3) and active_on(n3) == 0"}
  eventually:
    - {id: let-in, that: "done(cut) and owner(db) == n3 and owner(vip) == n3", after: cut, within: 40s, hold: 2s}
