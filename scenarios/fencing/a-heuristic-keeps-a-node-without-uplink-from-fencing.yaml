# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-heuristic-keeps-a-node-without-uplink-from-fencing
summary: The pair is split, and n1 would win the race. Its heuristic fails, so the switch is not asked, and n2 fences n1.
tags: [fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 1s, delay: {n2: 5s}}
    - {id: uplink, agent: fence_heuristics_ping, off-takes: 3s}
  fencing-topology: {all: [[pdu, uplink]]}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 20s, id: lost, fail-device: {device: uplink, how: error, from: n1}}
  - {at: 20s, partition: [[n1], [n2]]}

expect:
  never:
    - {id: spared, that: "fence_attempts(n2) > 0"}
  eventually:
    - {id: moves, that: "owner(vip) == n2 and not powered(n1)", after: lost, within: 20s}
  sometimes:
    - {id: both-quorate, that: "quorate(n1) and quorate(n2) and members != all", from: lost}
