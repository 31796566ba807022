# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-is-fenced-again-and-again-gets-no-resources
summary: The resource prefers n3, where it can neither start nor stop. n3 is fenced for that, comes back and gets the resource again. After the third time the resource stays elsewhere.
tags: [fencing, agent]
seeds: 1..50
limit: 12m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 16s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 20s, fail-resource: {id: app, action: start, how: partial, node: n3}}
  - {at: 20s, fail-resource: {id: app, action: stop, how: fail, node: n3}}
  - at: 21s
    id: dies
    fail-resource: {id: app, how: die, node: n3}

expect:
  always:
    - {id: no-loop, that: "fence_attempts(n3) <= 15"}
  eventually:
    - {id: stays-elsewhere, that: "running(app) and owner(app) != n3 and up(n3)", after: dies, within: 5m, hold: 4m}
  sometimes:
    - {id: loops-at-first, that: "fence_attempts(n3) >= 3"}
