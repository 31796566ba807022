# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-end-of-a-cut-that-loses-large-packets-is-left-out
summary: One link of n2 loses large packets unseen, and then another one breaks. The links of both ends are probed, so the younger n5 stays.
tags: [gray, mtu]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms}

steps:
  - {at: 3s, link: {from: n4, to: n2, drop-larger: 400B}, for: 20s}
  - {at: 7s..8s, id: cut, drop: {from: n2, to: n5}, for: 15s}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n5)"}
  eventually:
    - {id: left-out, that: "fenced(n2)", after: cut, within: 10s}
  sometimes:
    - {id: without-it, that: "members(n1) == [n1, n3, n4, n5]"}
