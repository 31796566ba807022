# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-view-that-arrives-late-still-ends-wait-for-all
summary: A frozen member hears of its view once the node that had seen all others is gone. The view counts all the same.
tags: [quorum]
seeds: 1..100

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, n4: {votes: 3}}
  quorum: {wait-for-all: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, for: 20s, link: {from: all, latency: 1ms..600ms}}
  - {at: 10s, crash: {node: n2, down-for: 20s}}
  - {at: 11s, kill: {node: n3, down-for: 2200ms}}
  - {at: 12s, kill: {node: n1, down-for: 18s}}
  - {at: 14s, pause: {node: n3, for: 2s}}
  - {at: 16s, kill: {node: n4, down-for: 10s}}
  - {at: 60s, id: mended, power-on: all, every: 20s, times: 2}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: all-return, that: "members == all and running(app)", after: mended, within: 60s, hold: 5s}
  sometimes:
    - {id: without-the-node-that-saw-all, that: "quorate(n3) and down(n4)"}
