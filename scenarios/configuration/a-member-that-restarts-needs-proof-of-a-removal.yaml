# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-that-restarts-needs-proof-of-a-removal
summary: n1 misses the removal of n2, has quorum with it once more, and crashes with it. It cannot know how long n2 has been gone, so its status asks for a confirmation.
tags: [reconfigure, fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, reconfigure: {without: [n2]}}
  - {when: "change(n3) > change(n1)", crash: {node: n1, down-for: 1s, boots-in: 4s}}
  - {after: 1s, unplug: n3, for: 20s}
  - {after: 5s, restart: {node: n2, join-timeout: 1s}}
  - {when: "quorate(n1) and quorate(n2)", from: 5s, after: 1s, power-off: n2}
  - {after: 100ms, crash: {node: n1, down-for: 1s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: files-differ, that: "up(n1) and change(n1) < change(n3)", from: 20s}
