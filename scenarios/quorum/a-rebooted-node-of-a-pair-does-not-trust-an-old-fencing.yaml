# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rebooted-node-of-a-pair-does-not-trust-an-old-fencing
summary: n1 works alone and dies. n2 takes over after a true confirmation. n1 boots, and its switch port forwards some seconds late.
seeds: 1..50
limit: 6m
cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n1: 10s}}]
  resources:
    - {id: fs, agent: "ocf:heartbeat:Filesystem"}
steps:
  - {at: 5s, power-off: n2}
  - {at: 30s, power-off: n1}
  - {at: 31s, power-on: n2}
  - {at: 50s, fence-confirm: {node: n1, without-quorum: true}}
  - {at: 60s, partition: [[n1], [n2]]}
  - {at: 60s, id: back, power-on: n1}
  - {when: "up(n1)", from: 60s, after: 2s, heal: all}
expect:
  eventually:
    - {id: together, that: "members == all and running(fs)", after: back, within: 2m, hold: 5s}
  always:
    - {id: once, that: "active(fs) <= 1"}
  sometimes:
    - {id: waits, that: "up(n1) and not quorate(n1) and running(fs)", from: back}
