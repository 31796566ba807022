# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-whose-pill-disk-is-replaced-resets-itself
summary: The disk of n3 is replaced while it runs. It does not rely on the new one, so it is reset when it is isolated.
tags: [fencing, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 30s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 10}}

steps:
  - {at: 20s, fail-device: {device: pill, how: unshared, from: n3}}
  - {at: 40s, id: loss, partition: [[n1, n2], [n3]], for: 100s}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  eventually:
    - {id: recovered, that: "running(app) and owner(app) != n3", after: loss, within: 42s}
  sometimes:
    - {id: outage, that: "not up(n3) and active(app) == 0", from: 20s}
