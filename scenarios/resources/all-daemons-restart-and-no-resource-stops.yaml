# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A change of the set of nodes has all daemons start again at once. The resources go on meanwhile, also those of a
# cluster that lacks a node.
ocf: 1
name: all-daemons-restart-and-no-resource-stops
summary: All daemons of a cluster restart at the same time, and its resources go on.
seeds: 1..100
limit: 3m
cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 5s}
    - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 5s}
steps:
  - at: 20s
    id: first-restart
    kill: {node: all, down-for: 200ms}
  - at: 40s
    crash: {node: n3}
  - at: 60s
    id: second-restart
    kill: {node: [n1, n2], down-for: 200ms}
expect:
  always:
    - {id: runs-at-first, that: "active(vip) == 1 and active(db) == 1", from: 10s, until: 40s}
    - {id: runs-without-n3, that: "active(vip) == 1 and active(db) == 1", from: 50s}
  eventually:
    - {id: first-view, that: "agreed(members) and members == all", after: first-restart, within: 2s}
    - {id: second-view, that: "agreed(members) and stable", after: second-restart, within: 2s}
  sometimes:
    - {id: all-daemons-are-down, that: "not up(n1) and not up(n2) and active(vip) == 1"}
  limits:
    - {metric: fencing_count, max: "<= 1"}
