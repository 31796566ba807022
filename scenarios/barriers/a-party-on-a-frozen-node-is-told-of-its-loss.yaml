# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-party-on-a-frozen-node-is-told-of-its-loss
summary: A node is frozen while its programs wait at a barrier, and is back before it is fenced. Its programs learn that the others have gone on.
tags: [workload]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

workload:
  - {id: parties, kind: barrier-parties, clients: 6, keys: 1, think: exp(300ms), from: 8s, until: 10s}

steps:
  - {at: 9s, for: 15s, fail-device: {device: pdu, how: error}}
  - {at: 10s, id: frozen, for: 3s, pause: n3}

expect:
  always:
    - {id: others-go-on, that: "not done(frozen) or quorate(n1)"}
  eventually:
    - {id: back, that: "done(frozen) and members == all", after: frozen, within: 30s}
  sometimes:
    - {id: parties-met, that: "revision(n1) > 15"}
