# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-survivor-that-hears-its-peer-serve-does-not-start-alone
summary: n1 has fenced n2 and is lost. n2 takes over and changes the configuration. n1 returns with its old data and is slow to apply that change, but no longer takes n2 for off.
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
    - {id: more, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, power-off: n2}
  - {at: 10s, power-off: n1}
  - {at: 11s, power-on: n2}
  - {at: 30s, fence-confirm: {node: n1, without-quorum: true}}
  - {at: 35s, reconfigure: {remove: more}}
  - {at: 40s, id: back, power-on: n1}
  - {at: 40s, for: 20s, disk: {node: n1, how: config-stall}}
  # The next regular heartbeat of n2 comes after n1 has stopped listening.
  - {when: "done(back) and up(n1)", after: 50ms, for: 400ms, pause: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: together, that: "stable and members == all", after: back, within: 60s}
  sometimes:
    - {id: waits, that: "done(back) and up(n1) and not quorate(n1)"}
