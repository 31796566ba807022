# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-loses-large-packets-stays-out-after-a-reboot
summary: The view in which a coordinator hands over is too large to leave it. The others go on at once, and take it in only when its links have healed.
tags: [gray, mtu]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms}

steps:
  - {at: 3s, id: narrow, link: {from: n1, drop-larger: 150B}, for: 60s}
  - {at: 30s, power-on: n1}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n2) or fenced(n3) or fenced(n4) or fenced(n5)"}
  eventually:
    - {id: left-out, that: "fenced(n1)", after: narrow, within: 17s}
    - {id: back, that: "done(narrow) and quorate(n1)", after: narrow, within: 65s}
  sometimes:
    - {id: without-it, that: "members(n2) == [n2, n3, n4, n5]"}
  limits:
    - {metric: shared_view_count, max: "<= 5"}
