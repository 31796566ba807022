# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-that-cannot-follow-a-change-hands-over
summary: A change is forced while the cluster file of a member hangs. The member stops its slow service and leaves instead of being fenced, and returns when the file works.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}
    - {id: cache, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 6s, for: 60s, disk: {node: n3, how: config-stall}}
  - {at: 6s, for: 40s, fail-resource: {id: db, node: n3, action: stop, how: slow, takes: 15s}}
  - {at: 8s, id: change, reconfigure: {remove: cache}}

expect:
  never:
    - {id: no-fencing, that: "fence_attempts(n3) > 0"}
  eventually:
    - {id: handed-over, that: "running(db) and owner(db) != n3", after: change, within: 45s}
    - {id: back, that: "change(n3) == 1 and members == [n1, n2, n3]", after: change, within: 80s}
  sometimes:
    - {id: lags, that: "change(n3) == 0 and change(n1) == 1"}
