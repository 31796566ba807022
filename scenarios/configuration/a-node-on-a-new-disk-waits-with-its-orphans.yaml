# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-on-a-new-disk-waits-with-its-orphans
summary: x1 gets a new disk before it has applied a rename. It applies it before it is attached, and must not stop the old instance under its user.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: {n1: {}, x1: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: store, group: [{id: server, agent: "ocf:heartbeat:anything"}], prefer: {x1: 100}}
    - {id: client, agent: "ocf:heartbeat:anything"}
  constraints:
    - {colocation: "client with store"}
    - {order: "store then client"}

steps:
  - {at: 1s, reconfigure: {rename: store}}
  - {at: 2s, id: disk, disk: {node: x1, how: replaced}}

expect:
  always:
    - {id: runs-once, that: "active(client) <= 1"}
  eventually:
    - {id: serves, that: "running(client) and change(x1) == 1", after: disk, within: 30s, hold: 5s}
  sometimes:
    - {id: is-behind, that: "change(x1) < change(n1)"}
