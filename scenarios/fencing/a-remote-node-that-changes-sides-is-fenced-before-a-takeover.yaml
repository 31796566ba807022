# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-that-changes-sides-is-fenced-before-a-takeover
summary: An idle remote node goes over to the other half of a split pair, which could give it the service. The half that then wins does not take it for idle.
tags: [two-node, remote]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 1s, prefer: {n1: 100}, meta: {migration-threshold: 1}}

steps:
  - {at: 5s, for: 90s, fail-device: {device: pdu, from: n1, how: error}}
  - {at: 5s, for: 30s, fail-device: {device: pdu, from: n2, how: error}}
  - {at: 5s, for: 90s, fail-device: {device: pdu, from: x1, how: error}}
  - {at: 6s, id: split, partition: [[n1], [n2, x1]]}
  - {at: 15s, heal: all}
  - {at: 15s, for: 80s, partition: [[n1, x1], [n2]]}
  - {at: 25s, fail-resource: {id: app, how: die}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: taken-over, that: "owner(app) == n2", after: split, within: 2m}
  sometimes:
    - {id: split, that: "done(split)"}
