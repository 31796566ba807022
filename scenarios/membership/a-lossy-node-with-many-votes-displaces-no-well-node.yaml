# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lossy-node-with-many-votes-displaces-no-well-node
summary: A node with many votes loses half of the packets that come to it, while another one is no member. The three well nodes keep their quorum.
tags: [gray]
seeds: [1..50, 85, 339]

cluster:
  nodes: {n1: {}, n2: {votes: 3}, n3: {votes: 3}, n4: {}}
  timing: {token: 300ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 0s, fail-device: {device: pdu, how: hang}, for: 2s}
  - {at: 1s, pause: n4, for: 10s..11s}
  - {at: 10s, id: loss, link: {to: n3, loss: 56%}, for: 30s}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n1) or fenced(n2)"}
  eventually:
    - {id: well-nodes-go-on, that: "quorate(n1) and quorate(n2) and quorate(n4)", after: loss, within: 20s, hold: 3s}
  sometimes:
    - {id: without-quorum, that: "not quorate(n1)", from: loss}
