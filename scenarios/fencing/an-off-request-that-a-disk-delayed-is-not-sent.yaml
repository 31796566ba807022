# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-off-request-that-a-disk-delayed-is-not-sent
summary: The disk of the executing node stalls while a heuristic runs, and holds back the off request that follows. The target has returned by the time that the disk works again.
tags: [fencing, disk]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 200ms}
    - {id: uplink, agent: fence_heuristics_ping, targets: n5, off-takes: 1s}
  fencing-topology: {n5: [[uplink, pdu]]}

steps:
  - {at: 20s, power-off: n4}
  - {at: 20s, for: 3s, drop: {from: n5, to: all, both-ways: true}}
  - {when: "fence_attempts(n4) >= 1", for: 4s, disk: {node: n1, how: stall}}

expect:
  never: [{id: no-healthy-node-fenced, that: "fenced(n2) or fenced(n3) or fenced(n5)"}]
  eventually: [{id: four-go-on, that: "quorate([n1, n2, n3, n5])", within: 45s, hold: 3s}]
  sometimes: [{id: out-during-the-stall, that: "fence_attempts(n4) >= 1 and not quorate(n5)"}]
