# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-recovery-commits-the-end-of-the-log
summary: The leader has written an attribute to its own log alone when the others are lost. Its recovery commits that, so a later write of the same value is confirmed at once.
tags: [recovery]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 5s, attribute: {node: n1, name: rack, value: "1"}}
  - {at: 10s, power-off: [n2, n3]}
  - {after: 10ms, attribute: {node: n1, name: rack, value: "2"}}
  - {at: 20s, id: recovery, recover: n1}
  - {at: 40s, attribute: {node: n1, name: rack, value: "2"}}

expect:
  always: [{id: stays-on, that: "not fenced(n1)"}]
  eventually: [{id: serves, that: "quorate(n1)", after: recovery, within: 15s, hold: 5s}]
  sometimes: [{id: waits, that: "not quorate(n1)", from: 15s, until: 19s}]
