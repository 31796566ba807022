# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-that-applies-a-removal-first-is-not-fenced
summary: All daemons die when only x2 has applied the removal of x1, and x1 returns. Nothing starts while x2 is kept out, so x1 must leave without waiting for a start.
tags: [reconfigure, fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, x1: {remote: true}, x2: {remote: true}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", clone: {globally-unique: true, clone-max: 3, clone-node-max: 2, ordered: true}}

steps:
  - {at: 5s, remove-node: x1}
  - {when: "down(x1)", from: 5s, for: 8s, disk: {node: [n1, n2, n3], how: slow, takes: 500ms}}
  - {when: "change(x2) == 1", id: lost, crash: {node: [n1, n2, n3], down-for: 1s, boots-in: 1s}}
  - {after: 0s, kill: {node: x2, down-for: 6s}}
  - {after: 0s, restart: {node: x1, down-for: 0s}}

expect:
  always:
    - {id: x2-is-not-fenced, that: "not fenced(x2)"}
  eventually:
    - {id: runs, that: "change(n1) == 1 and running(app-0)", after: lost, within: 40s}
  sometimes:
    - {id: x1-returns, that: "up(x1) and change(x2) > change(n1) and quorate(n1)", from: lost}
