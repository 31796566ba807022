# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restarted-member-is-no-witness-against-a-well-node
summary: The packets of two members are late. A third one restarts and hears few nodes at first. No well member is left out.
tags: [gray]
seeds: [1..50, 282, 495, 557]
limit: 1m

cluster:
  nodes: {n1: {votes: 3}, n2: {}, n3: {}, n4: {}, n5: {}, n6: {}}
  timing: {token: 300ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

network:
  default: {latency: "pareto(300us, 1.1)"}

steps:
  - {at: 3s, link: {from: [n2, n6], latency: 65ms..259ms}, for: 9s}
  - {at: 9s..10s, id: restart, kill: {node: n4, down-for: 1ms}}

expect:
  always:
    - {id: well-nodes-stay, that: "quorate(n1) and quorate(n3) and quorate(n5)", from: 3s}
  eventually:
    - {id: back, that: "member(n4)", after: restart, within: 5s, hold: 1s}
  sometimes:
    - {id: left-out, that: "not member(n2) or not member(n6)", from: restart}
