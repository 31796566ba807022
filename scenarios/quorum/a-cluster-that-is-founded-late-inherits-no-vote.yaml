# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-cluster-that-is-founded-late-inherits-no-vote
summary: Reinstalled nodes have long read the quorum disk when they found their cluster. They erase the former cluster's vote instead of taking it for their own, so either node can survive.
tags: [quorum, quorum-disk]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {disk: {device: /dev/qa, tie-breaker: n1, timeout: 10s}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 4s, kill: {node: n2, down-for: 100ms}}
  - {at: 7s, kill: {node: n2, down-for: 100ms}}
  - {at: 10s, kill: {node: n2, down-for: 100ms}}
  - {at: 20s, power-off: n1}
  - {at: 40s, power-on: n1}
  - {at: 70s, disk: {node: all, how: reinstalled, takes: 10s}}
  - {at: 79s, for: 4s, unplug: n2}
  - {at: 120s, id: loss, power-off: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: survives, that: "quorate(n1) and not member(n2) and running(app)", after: loss, within: 30s}
  sometimes:
    - {id: former-vote, that: "quorate(n2) and not member(n1)"}
