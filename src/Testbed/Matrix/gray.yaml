# A cell of `ocf sim matrix`, which measures what a sick node does to the failover of another one.
ocf: 1
name: NAME
summary: SICK is sick for 90 seconds (WAY) and boots again whenever it is fenced. Meanwhile LOST dies.
tags: [gray, fencing]
seeds: SEEDS
limit: 200s

cluster:
  nodes: {count: COUNT}
  fencing: [BOARDS]
  resources: [{id: vip, agent: "ocf:heartbeat:IPaddr2", monitor: 5s, prefer: {LOST: 100}}]

steps:
  - {at: 30s, id: sick, FAULT}
  - {when: fenced(SICK), once: false, after: 10s, power-on: SICK}
  - {at: 60s..62s, id: lost, crash: {node: LOST}}

expect:
  never:
    - {id: well-node-fenced, that: "WELL"}
    - {id: fenced-before-it-died, that: fenced(LOST), until: lost}
  eventually:
    - {id: failover, that: running(vip), after: lost, within: BOUND}
  limits:
    - {metric: shared_view_count, max: "<= VIEWS"}
