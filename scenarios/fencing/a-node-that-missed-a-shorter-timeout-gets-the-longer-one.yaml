# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-missed-a-shorter-timeout-gets-the-longer-one
summary: The timeout of the watchdog is shortened while n3 is lost. The others recover its resource after the timeout that n3 has armed.
tags: [fencing, watchdog, reconfigure]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 120s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 20s, id: loss, pause: n3, for: 200s}
  - {at: 22s, reconfigure: {fencing: [{id: dog, timeout: 12s}]}}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  eventually:
    - {id: recovered, that: "fenced(n3)", after: loss, within: 160s}
  sometimes:
    - {id: shortened, that: "change(n1) == 1 and hampered(n3)"}
