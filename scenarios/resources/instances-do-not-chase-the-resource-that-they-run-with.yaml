# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: instances-do-not-chase-the-resource-that-they-run-with
summary: Two instances are to run with one resource, and a node has room for one. The second stays stopped, and nothing moves.
tags: [clone, globally-unique]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: disk, agent: "ocf:heartbeat:Dummy"}
    - {id: worker, agent: "ocf:heartbeat:Dummy", clone: {globally-unique: true, clone-max: 2}}
  constraints:
    - {colocation: worker with disk}

steps:
  - {at: 5s, id: begun, heal: all}

expect:
  always:
    - {id: one, that: "active(worker) <= 1"}
  eventually:
    - {id: rests, that: "running(disk) and owner(worker) == owner(disk) and stable", after: begun, within: 5s, hold: 10s}
  sometimes:
    - {id: together, that: "owner(worker) == owner(disk) and running(disk)"}
