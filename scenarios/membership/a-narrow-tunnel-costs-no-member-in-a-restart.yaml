# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-narrow-tunnel-costs-no-member-in-a-restart
summary: A tunnel between two sites loses full packets, and all messages fit it. A node of the small site restarts and joins again.
tags: [gray, mtu]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms}

steps:
  - {at: 3s, id: narrow, link: {from: [n1, n2, n3], to: [n4, n5], both-ways: true, drop-larger: 1200B}, for: 45s}
  - {at: 25s, restart: n5}

expect:
  never:
    - {id: fenced, that: "fenced(any)"}
  eventually:
    - {id: goes-on, that: "done(narrow) and quorate(n2)", after: narrow, within: 50s}
  sometimes:
    - {id: together, that: "done(narrow) and members == all"}
