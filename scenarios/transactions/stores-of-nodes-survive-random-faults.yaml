# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: stores-of-nodes-survive-random-faults
summary: Programs run transactions over the stores of three nodes and die at any point, while the seed chooses the faults of one minute.
tags: [chaos, workload]
seeds: 1..100
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms..3s}
    - {id: boards, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: programs, kind: store-transactions, clients: 8, keys: 12, think: exp(50ms), from: 5s, until: 75s}

steps:
  - at: 10s
    id: swarm
    for: 60s
    chaos:
      mean-gap: 4s
      # A store has no copy on another node, so its disk is neither damaged nor replaced.
      mix: [partition, drop, flap, slow-link, lossy-link, blackout, fast-reboot, crash, power-off, kill, pause, suspend, slow-cpu, restart, clock-jump, slow-disk, stalled-disk, full-disk, disk-error, torn-write, switch-error, switch-slow]
      then: heal-all

expect:
  always:
    - {id: app-once, that: "active(app) <= 1"}
  eventually:
    - {id: nothing-is-left-prepared, that: "done(swarm) and prepared(all) == 0", after: swarm, within: 5m, hold: 5s}
  sometimes:
    - {id: much-was-committed, that: "commits(all) > 20"}
    - {id: fenced, that: "fenced(any)"}
