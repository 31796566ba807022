# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-unplugged-node-loses-a-quorum-disk-that-returns
summary: The cable of n1 is pulled while the quorum disk, which has a short timeout, is away. The healthy n2 gets its vote.
tags: [quorum, fencing]
seeds: 79098855..79098904
limit: 5m

cluster:
  nodes: {n1: {}, n2: {}}
  quorum: {disk: {device: "/dev/qa", timeout: 1s}}
  timing: {token: 10s}
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: g1, agent: "ocf:heartbeat:Dummy"}

steps:
  - at: 0s
    crash: {node: n1, down-for: 1ms}
  - at: 105s
    id: pull
    unplug: n1
  - at: 105s
    fail-witness: {}
    for: 2s

expect:
  always:
    - {id: n2-is-spared, that: "not fenced(n2)"}
  eventually:
    - {id: n2-wins, that: "quorate(n2) and fenced(n1)", after: pull, within: 100s}
  sometimes:
    - {id: waits, that: "not quorate(n2)", from: 105s}
