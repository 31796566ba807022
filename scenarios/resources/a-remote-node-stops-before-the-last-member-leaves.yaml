# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-stops-before-the-last-member-leaves
summary: The last member leaves. A remote node demotes and stops its resources first, or its watchdog would reset it.
tags: [no-needless-fencing, no-needless-demotion, resources]
seeds: 1..50
limit: 20s

cluster:
  nodes: {n1: {}, x1: {remote: true}}
  fencing:
    - {id: dog, agent: fence_watchdog}
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", clone: {promotable: true}}

steps:
  - {at: 2s, id: gone, leave: n1}

expect:
  invariants: [default, no-needless-demotion]
  always:
    - {id: one-primary, that: "promoted(disk) <= 1"}
  eventually:
    - {id: stopped, that: "active(disk) == 0", after: gone, within: 10s, hold: 5s}
  sometimes:
    - {id: remote-primary, that: "primary(disk) == x1"}
