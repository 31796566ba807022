ocf: 1
name: no-lease-outside-the-view
summary: A node on an empty disk reuses the id of a view in which its peer still is, and grants that peer no lease.
seeds: 4406
limit: 30m
cluster:
  nodes: {n1: {}, n2: {clock: {drift: "-200ppm"}}}
  quorum: {two-node: true}
  timing: {token: 500ms, join: 250ms}
  properties: {fencing-timeout: 20s, resource-stickiness: INFINITY}
  fencing:
    - {id: san, agent: fence_scsi, delay: {n2: 6s}}
  resources:
    - id: g1
      agent: "ocf:heartbeat:Dummy"
      monitor: 5s
      stop-timeout: 5s
      meta: {migration-threshold: 1, failure-timeout: 10s}
      prefer: {n2: 100}
    - id: g2
      agent: "ocf:heartbeat:Dummy"
      monitor: 1s
      meta: {migration-threshold: 3}
      prefer: {n1: INFINITY, n2: INFINITY}
      clone: {interleave: true}
    - id: g3
      agent: "ocf:heartbeat:Dummy"
      monitor: 5s
      stop-timeout: 5s
      meta: {failure-timeout: 10s}
      prefer: {n1: 1}
      clone: {ordered: true}
    - id: db
      agent: "ocf:heartbeat:pgsql"
      params: {rep_mode: async}
      monitor: 3s
      clone: {promotable: true, notify: true}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
    - id: fragile
      agent: "ocf:heartbeat:Stateful"
      monitor: 2s
      start-timeout: 10s
      monitor-timeout: 5s
      clone: {promotable: true}
      on-fail: {promote: block}
  constraints:
    - {colocation: "g2 with g1", score: 100}
    - {colocation: "vip with promoted db"}
    - {order: "promote db then start vip"}
steps:
  - at: 4s
    id: swarm
    for: 40s
    chaos: {mean-gap: 4s, then: heal-core}
  - at: 4s
    for: 30s
    chaos: {mean-gap: 4s, mix: operators, then: nothing}
expect:
  eventually:
    - {id: over, that: done(swarm), after: swarm, within: 2m, hold: 5s}
  always:
    - {id: at-most-both-ends-of-a-migration, that: "active(g1) <= 2"}
  history:
    - {id: drawn-state-register, workload: drawn-state-register, check: linearizable, per: key}
network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}
workload:
  - id: drawn-state-register
    kind: state-register
    clients: 3
    think: "exp(500ms)"
    from: 1s
    until: 40s
    keys: 1
  - id: drawn-transactions
    kind: transactions
    clients: 5
    think: "exp(500ms)"
    from: 1s
    until: 40s
    keys: 1
  - {id: drawn-events, kind: events, clients: 3, think: "exp(1s)", from: 1s, until: 40s, keys: 1}
  - id: drawn-cluster-topics
    kind: cluster-topics
    clients: 2
    think: "exp(500ms)"
    from: 1s
    until: 40s
    keys: 2
  - id: drawn-barrier-parties
    kind: barrier-parties
    clients: 2
    think: "exp(500ms)"
    from: 1s
    until: 40s
    keys: 1
  - id: drawn-leave-watchers
    kind: leave-watchers
    clients: 5
    think: "exp(500ms)"
    from: 1s
    until: 40s
    keys: 2
