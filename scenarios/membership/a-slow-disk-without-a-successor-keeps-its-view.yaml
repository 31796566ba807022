# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-slow-disk-without-a-successor-keeps-its-view
summary: A node with a slow disk is kept out, and is alone in its view. No member could take over from it, so it makes no further view.
tags: [gray, disk]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 0s, fail-device: {device: pdu, how: hang, count: 1}}
  - {at: 5s, disk: {node: n3, how: slow, takes: 500ms}, for: 70s}
  - {at: 20s, id: pause, pause: n3, for: 5s}

expect:
  never:
    - {id: fenced, that: "fenced(any)"}
  eventually:
    - {id: taken-in, that: "stable", after: pause, within: 90s, hold: 10s}
  sometimes:
    - {id: kept-out, that: "not quorate(n3)", from: pause}
  limits:
    - {metric: view_count, max: "<= 6"}
