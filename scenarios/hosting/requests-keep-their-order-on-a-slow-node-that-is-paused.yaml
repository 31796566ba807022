# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: requests-keep-their-order-on-a-slow-node-that-is-paused
summary: A slow node is paused in the middle of an input, and is quick when it goes on. It takes the waiting requests of its programs in their order.
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

workload:
  - {id: members, kind: group-member, clients: 6, keys: 1, think: exp(50ms), from: 1s, until: 3s}

steps:
  - {at: 2s, id: slow, slow: {node: n2, takes: 100ms}, for: 400ms}
  - {at: 2150ms, pause: n2, for: 400ms}

expect:
  never:
    - {id: no-fencing, that: "fenced(any)"}
  eventually:
    - {id: goes-on, that: "done(slow) and stable", after: slow, within: 10s}
  sometimes:
    - {id: members-meet, that: "group_members(n2) > 3"}
