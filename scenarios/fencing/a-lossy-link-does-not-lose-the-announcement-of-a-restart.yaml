# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lossy-link-does-not-lose-the-announcement-of-a-restart
summary: Packets are lost just as a node has unfenced itself. It restarts only when its peer knows, and is not fenced for that.
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: lun, agent: fence_scsi, delay: {n2: 6s}}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 5s, id: fault, crash: {node: n2, down-for: 5s, boots-in: 1s}}
  - {when: "quorate(n2)", from: 10s, id: back, for: 600ms, drop: {from: n2, to: n1}}

expect:
  always: [{id: once, that: "fence_attempts(n2) <= 1"}]
  eventually: [{id: whole, that: "members == all", after: back, within: 30s, hold: 10s}]
  sometimes: [{id: fenced, that: "fenced(n2)"}]
