# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-under-maintenance-restarts-without-fencing
summary: The daemon of the coordinator is restarted under maintenance. Its service and a dependent one run on, and another service is recovered meanwhile.
tags: [operator]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 10}}
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n2: 10}}
    - {id: mail, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n3: 10}}
  constraints:
    - {order: "app then web"}

steps:
  - {when: "owner(app) == n1 and owner(web) == n2 and running(mail)", id: hands-off, maintenance: n1}
  - {after: 3s, id: upgrade, restart: {node: n1, down-for: 12s}}
  - {when: "done(hands-off) and not up(n1)", id: dies, fail-resource: {id: mail, how: die}}
  - {when: done(upgrade), id: over, unmaintenance: n1}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
    - {id: left-alone, that: "owner(app) == n1 and owner(web) == n2", from: hands-off}
  sometimes:
    - {id: recovered, that: "not up(n1) and running(mail) and failcount(mail) > 0"}
  eventually:
    - {id: adopted, that: "members == all and stable", after: over, within: 30s, hold: 3s}
