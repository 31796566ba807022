# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-program-that-does-not-read-delays-nobody
summary: Programs watch the replicated state, and some read slowly or never. They lose answers and are told so, while others are answered as ever.
tags: [workload, long]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

workload:
  - {id: watchers, kind: state-watcher, clients: 12, think: exp(50ms), from: 5s, until: 35s}
  - {id: registers, kind: state-register, clients: 5, keys: 3, rate: 300/s, from: 5s, until: 35s}

steps:
  - {at: 20s, id: restarted, restart: n2}

expect:
  history:
    - {id: no-write-lost, workload: registers, check: linearizable, per: key}
  always:
    - {id: memory-is-bounded, that: "unread(n1) <= 1024 and unread(n2) <= 1024 and unread(n3) <= 1024"}
  eventually:
    - {id: n2-is-back, that: "done(restarted) and quorate(n2)", within: 20s, after: restarted}
  sometimes:
    - {id: answers-are-lost, that: "losses(any) > 0"}
  limits:
    - {metric: client_latency, p99: "< 20ms"}
