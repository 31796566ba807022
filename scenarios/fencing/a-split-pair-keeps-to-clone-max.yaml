# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-split-pair-keeps-to-clone-max
summary: A split pair cannot fence. One half starts an instance of a clone, and a remote node changes sides. The other half starts no third instance.
tags: [fencing]
seeds: 1..50

cluster:
  nodes:
    n1: {}
    n2: {}
    x1: {remote: true, number: 2}
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 3s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100, x1: 100}, clone: {clone-max: 2}}

steps:
  - {at: 5s, for: 40s, fail-device: {device: pdu, how: error}}
  - {at: 6s, id: split, partition: [[n1], [n2, x1]]}
  - {at: 12s, restart: {node: x1, down-for: 10s}}
  - {at: 20s, heal: all}
  - {at: 20s, for: 20s, partition: [[n1, x1], [n2]]}

expect:
  always:
    - {id: at-most-two, that: "active(app) <= 2"}
  eventually:
    - {id: back, that: "member(n1) and member(n2) and active(app) == 2", after: split, within: 2m, hold: 20s}
  sometimes:
    - {id: split, that: "done(split)"}
