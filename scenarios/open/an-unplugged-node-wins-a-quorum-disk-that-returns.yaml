# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: not known yet. The quorum disk is away when n1 loses its carrier, and then votes for n1.
ocf: 1
name: an-unplugged-node-wins-a-quorum-disk-that-returns
summary: The cable of n1 is pulled while the quorum disk is away. n1 then gets the vote of the disk, and fences the healthy n2.
tags: [no-needless-fencing]
seeds: 79098855..79098904
limit: 5m
outcome: fail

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
    unplug: n1
  - at: 105s
    fail-witness: {}
    for: 2s

expect:
  always:
    - {id: runs-once, that: "active(g1) <= 2"}
  eventually:
    - {id: starts, that: "running(g1)", within: 100s}
  sometimes:
    - {id: reached, that: "not quorate(n2)"}
