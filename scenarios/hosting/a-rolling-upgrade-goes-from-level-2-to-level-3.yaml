# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rolling-upgrade-goes-from-level-2-to-level-3
summary: Three nodes of the release before are upgraded one after the other, while nodes crash. They speak the old protocol until the last one is upgraded, and the new one ever after.
tags: [operator, upgrade]
seeds: 1..50
limit: 20m
protocol-levels: {from: 2, to: 3}

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..3s}
  resources:
    - id: web
      group:
        - {id: store, agent: "ocf:heartbeat:Dummy"}
        - {id: httpd, agent: "ocf:heartbeat:Dummy"}
      meta: {resource-stickiness: 100}

steps:
  - at: 20s
    id: roll
    rolling:
      nodes: all
      each:
        - upgrade: $node
        - restart: {node: $node, down-for: 2s..8s}
        - wait: {until: "members == all and running(web) and stable", for: 5s, within: 2m}
        - crash: any
        - wait: {until: "members != all and running(web)", for: 10s, within: 2m}
        - power-on: all
        - wait: {until: "members == all and running(web) and stable", for: 5s, within: 2m}
  - when: done(roll)
    after: 20s
    id: dark
    crash: {node: all, down-for: 1s..10s}

expect:
  always:
    - {id: no-split-brain, that: "active(web) <= 1"}
  eventually:
    - {id: new-level, that: "done(roll) and level(n1) == 3 and level(n2) == 3 and level(n3) == 3", after: roll, within: 15m, hold: 5s}
    - {id: recovered, that: running(web), after: dark, within: 5m}
  sometimes:
    - {id: old-level, that: "level(n1) == 2 and level(n2) == 2 and level(n3) == 2", during: roll}
