# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lost-carrier-wins-no-fencing-race
summary: The cable of bob is pulled. bob notices that first, and still its fencing delay lets alice win.
tags: [network, two-node]
seeds: 1..50
limit: 1m

cluster:
  nodes: [alice, bob]
  quorum: {two-node: true, wait-for-all: true}
  fencing:
    - {id: board-alice, agent: "sim:power-switch", targets: alice, off-takes: 200ms, delay: {bob: 600ms}}
    - {id: board-bob, agent: "sim:power-switch", targets: bob, off-takes: 200ms}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {bob: 100}}

steps:
  - {at: 20s..21s, id: pulled, unplug: bob}

expect:
  never:
    - {id: alice-loses, that: "down(alice)", from: pulled}
  eventually:
    - {id: failover, that: "running(app) and owner(app) == alice", after: pulled, within: 10s, hold: 5s}
  sometimes:
    - {id: bob-fenced, that: "fenced(bob)"}
