# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: n1 has quorum by itself, and cannot tell whether x1 still runs resources. An impaired node only waits for a healthy
# peer to fence first, and a remote node fences nobody. It is not decided whether n1 should spare x1, or L2 should allow this.
# Remedy: plug the cable in again, and switch x1 on.
ocf: 1
name: an-unplugged-node-fences-a-healthy-remote-node
summary: The cable of a member that has quorum by itself is pulled. It switches off its healthy remote node.
tags: [no-needless-fencing, fencing]
seeds: 1..50
limit: 3m
outcome: fail

cluster:
  nodes: {n1: {}, x1: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 20s, unplug: n1, for: 1m}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: asked, that: "fence_attempts(x1) > 0"}
