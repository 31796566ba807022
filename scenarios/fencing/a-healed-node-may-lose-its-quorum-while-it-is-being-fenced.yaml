# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-healed-node-may-lose-its-quorum-while-it-is-being-fenced
summary: n3 is to be fenced for a stalled disk. It heals, is taken in for its votes, and is left out again before the busy switch acts. L2 allows its stop.
tags: [fencing, disk]
seeds: 1..50

cluster:
  nodes: {n1: {votes: 2}, n2: {votes: 2}, n3: {votes: 2}, n4: {votes: 3}, n5: {}, n6: {}, n7: {votes: 3}}
  timing: {token: 300ms, join: 300ms}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: db, agent: "ocf:heartbeat:Dummy", avoid: {n2: INFINITY}}]

steps:
  - {at: 1s, crash: {node: n1, down-for: 1ms, boots-in: 1ms}}
  # After two slow writes in a row, the disk counts as slow for ten more token timeouts.
  - {at: 1500ms, disk: {node: n3, how: slow, takes: 150ms}, for: 499ms}
  - {at: 2s, disk: {node: n3, how: stall}, for: 5s}
  - {at: 3.5s, kill: n6}
  - {at: 4.5s, restart: {node: n2, down-for: 4800ms}}
  - {at: 5s, kill: {node: n5, down-for: 1s}}
  - {at: 7s, id: pause, pause: n1, for: 1s}

expect:
  always: [{id: once, that: "active(db) <= 1"}]
  eventually: [{id: runs, that: "running(db)", after: pause, within: 30s, hold: 10s}]
  sometimes: [{id: left-out, that: "active_on(n3) == 1 and not quorate(n3)", from: 10s}]
