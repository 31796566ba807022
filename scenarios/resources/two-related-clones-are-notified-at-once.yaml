# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-related-clones-are-notified-at-once
summary: A node comes back to two clones that want notifications and are tied by a colocation. Few actions may run at once, and both get their instance there.
tags: [clone]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {batch-limit: 2}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: cache, agent: "ocf:heartbeat:Dummy", clone: {notify: true}}
    - {id: proxy, agent: "ocf:heartbeat:Dummy", clone: {notify: true}}
  constraints:
    - {colocation: "proxy with cache"}

steps:
  - {at: 5s, id: away, for: 10s, standby: n3}

expect:
  always:
    - {id: others-stay, that: "active(cache) >= 2 and active(proxy) >= 2", from: away}
  eventually:
    - {id: back, that: "done(away) and active(cache) == 3 and active(proxy) == 3", after: away, within: 12s, hold: 5s}
  sometimes:
    - {id: left, that: "active(proxy) == 2 and active(cache) == 2"}
