# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-outlives-the-disks-of-all-members
summary: Both members get empty disks, so their views begin anew. The remote node remembers an order of a later view, and the next order still works.
tags: [remote, disk]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, edge: {remote: true}}
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, every: 2s, times: 3, restart: n2}
  - {at: 10s, move: {resource: web, to: edge}}
  - {at: 15s, disk: {node: n1, how: replaced}}
  - {at: 15s, disk: {node: n2, how: replaced}}
  - {at: 15s, kill: {node: edge, down-for: 3s}}
  - {at: 40s, id: order, move: {resource: web, to: n1}}

expect:
  always:
    - {id: once, that: "active(web) <= 1"}
  eventually:
    - {id: moved, that: "owner(web) == n1", after: order, within: 5s, hold: 5s}
  sometimes:
    - {id: remote, that: "owner(web) == edge"}
