# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-adaptive-detector-waits-for-a-peer-under-load
summary: n3 says that its processor is slow, and n2 has paused briefly before. Then each pauses for half a token, and stays a member.
tags: [pause]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  components: {liveness: adaptive}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 30s..31s, pause: {node: n2, for: 200ms}, every: 1s..1200ms, times: 20}
  - {at: 56s..57s, pause: {node: n2, for: 450ms}}
  - {at: 60s, slow: {node: n3, takes: 51ms..55ms}, for: 20s}
  - {at: 70s..71s, id: long, pause: {node: n3, for: 500ms}}

expect:
  always:
    - {id: all-stay, that: "members == all", from: 10s}
  eventually:
    - {id: calm, that: "stable", after: long, within: 20s, hold: 5s}
  sometimes:
    - {id: paused, that: "done(long)"}
