# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: self-fencing-holds-with-wrong-clocks
summary: The clock of the isolated node is slow and then stands still, its process pauses, and the clocks of the others are fast. It is still reset in time.
tags: [fencing, watchdog, clocks]
seeds: 1..100
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 12s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 20s, clock-drift: {node: n3, rate: -100000ppm}, for: 70s}
  - {at: 20s, clock-drift: {node: [n1, n2], rate: 100000ppm}, for: 70s}
  - {at: 28s..32s, clock-freeze: n3, for: 20s}
  - {at: 28s..32s, pause: n3, for: 5s}
  - at: 30s
    id: cut
    partition: [[n1, n2], [n3]]
    for: 60s

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  eventually:
    - {id: recovered, that: "running(app)", after: cut, within: 90s}
  sometimes:
    - {id: moved, that: "running(app) and owner(app) != n3"}
