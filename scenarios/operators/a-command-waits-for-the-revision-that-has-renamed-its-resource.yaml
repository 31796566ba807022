# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-command-waits-for-the-revision-that-has-renamed-its-resource
summary: A node boots with a cluster file from before the rename of a banned resource. A command for the old id must not count as done while the ban stays.
tags: [operator, reconfigure]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", clone: {}}

steps:
  - {at: 5s, for: 20s, ban: {node: n2, resource: app}}
  - {when: "at_change(any)", from: 8s, for: 16s, disk: {node: n2, how: config-error}}
  - {at: 8s, for: 32s, reconfigure: {rename: app}}
  - {at: 15s, power-off: n1}
  - {at: 23s, crash: {node: n2, down-for: 5s, boots-in: 1s}}
  - {at: 60s, id: back, power-on: n1}

expect:
  always:
    - {id: at-most-two, that: "active(app) <= 2"}
  eventually:
    - {id: together, that: "members == all and active(app) >= 1", after: back, within: 40s}
  sometimes:
    - {id: banned, that: "quorate(n2) and active(app) == 0", from: 16s}
