# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The link drops the report of the armed watchdog while n2 is out of contact, and no new view follows.
ocf: 1
name: a-remote-node-that-reaches-a-member-late-gets-its-resource
summary: A remote node with a watchdog boots while its link to one of two members is down. It gets its resource when that link is back.
tags: [converges, fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  fencing:
    - {id: dog, agent: fence_watchdog}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", clone: {}}

steps:
  - {at: 5s, crash: {node: x1, down-for: 15s}}
  - {at: 19s, id: cut, for: 15s, partition: [[n1, n2], [n1, x1]]}

expect:
  eventually:
    - {id: all-run, that: "active(web) == 3", after: cut, within: 5m, hold: 5s}
  sometimes:
    - {id: one-is-lost, that: "active(web) == 2"}
  always:
    - {id: one-on-each-node, that: "active(web) <= 3"}
