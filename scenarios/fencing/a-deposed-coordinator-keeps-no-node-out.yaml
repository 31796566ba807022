# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-deposed-coordinator-keeps-no-node-out
summary: The coordinator keeps a node out behind a hanging power switch, and then its disk stalls. It cannot take that back, and its successor lets the node in.
tags: [disk]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {votes: 3}, n3: {}}
  timing: {token: 300ms, join: 250ms}
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 0s, fail-device: {device: pdu, how: hang, count: 2}}
  - {at: 1s, kill: {node: n3, down-for: 1s}}
  - {at: 4s, id: stall, disk: {node: n1, how: stall}, for: 20s}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n3)"}
  eventually:
    - {id: taken-in, that: "quorate(n3)", after: stall, within: 15s}
  sometimes:
    - {id: kept-out, that: "up(n3) and not quorate(n3)", from: stall}
