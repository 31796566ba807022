# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: programs-veto-or-delay-a-leave
summary: Operators order nodes to leave while programs there veto, work, hang and die, and packets are lost. A stop by the service manager ends in time, and no node is fenced.
tags: [workload]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

network:
  default: {loss: 2%}

workload:
  - {id: programs, kind: leave-watchers, clients: 9, think: exp(500ms), from: 3s, until: 30s}

steps:
  - {at: 10s, id: stopped, restart: n1}
  - {at: 12s, pause: n2, for: 100ms..500ms}
  - {at: 50s, id: all-again, restart: all}

expect:
  never:
    - {id: none-is-fenced, that: "fenced(any)"}
  eventually:
    - {id: n1-is-back, that: "done(stopped)", after: stopped, within: 20s}
    - {id: all-are-back, that: "done(all-again) and members == all and running(app)", after: all-again, within: 20s}
  sometimes:
    - {id: programs-are-awaited, that: "awaited(any) > 1"}
