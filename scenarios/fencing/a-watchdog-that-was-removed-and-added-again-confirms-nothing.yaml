# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-watchdog-that-was-removed-and-added-again-confirms-nothing
summary: n3 stops its watchdog when that is removed, and no node is reset. Then n3 hangs. Its old report does not count when the watchdog is added again.
tags: [fencing, watchdog, reconfigure]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: pdu, agent: "sim:power-switch", timeout: 3s}
    - {id: dog, agent: fence_watchdog, timeout: 16s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 10s, reconfigure: {fencing: [{id: dog, targets: []}]}, for: 40s}
  - {at: 11s..40s, id: hang, pause: n3, for: 120s}
  - {at: 10s, fail-device: {device: pdu}, for: 120s}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
    - {id: none-reset, that: "powered(n1) and powered(n2)", from: 5s}
  sometimes:
    - {id: waits, that: "change(n1) == 2 and hampered(n3) and owner(app) == n3", from: 100s}
  eventually:
    - {id: starts, that: "running(app)", within: 30s}
