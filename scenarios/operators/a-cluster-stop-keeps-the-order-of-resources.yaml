# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-cluster-stop-keeps-the-order-of-resources
summary: An operator stops the cluster from an idle node. A service stops before the one on another node that it needs, nothing moves, and no node is fenced.
tags: [operator]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n2: 10}}
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n3: 10}}
  constraints:
    - {order: "app then web"}

steps:
  - {when: "owner(app) == n2 and owner(web) == n3", id: slow, for: 8s, fail-resource: {id: web, action: stop, how: slow, takes: 3s}}
  - {after: 1s, id: stop, for: 12s, cluster-stop: n1}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
    - {id: in-order, that: "active(web) == 0 or owner(app) == n2 or done(stop)", from: slow}
  sometimes:
    - {id: all-away, that: "not up(any) and active(app) == 0", from: stop}
  eventually:
    - {id: back, that: "done(stop) and members == all and running(web)", after: stop, within: 2m, hold: 2s}
