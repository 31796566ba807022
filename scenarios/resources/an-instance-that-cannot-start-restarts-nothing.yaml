# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-instance-that-cannot-start-restarts-nothing
summary: A clone follows another one that gets a place on a second node, but can never start there. That start restarts no follower.
tags: [placement, clone]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: storage, agent: "ocf:heartbeat:Dummy", clone: {interleave: true}}
    - {id: files, agent: "ocf:heartbeat:Dummy", clone: {interleave: true}}
    - {id: cache, agent: "ocf:heartbeat:Dummy", clone: {interleave: true}}
    - {id: web, agent: "ocf:heartbeat:Dummy", clone: {interleave: false}}
  constraints:
    - {location: "storage on n3", score: "-INFINITY"}
    - {order: "storage then files"}
    - {colocation: "cache with files"}
    - {order: "cache then web"}

steps:
  - {at: 0s, id: away, for: 10s, standby: n3}

expect:
  always:
    - {id: stays, that: "active(web) >= 2", from: 8s}
  eventually:
    - {id: rest, that: "active(web) == 3 and stable", after: away, within: 30s, hold: 10s}
  sometimes:
    - {id: one-is-missing, that: "active(cache) == 2 and active(web) == 3"}
