# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-has-only-a-snapshot-has-no-vote
summary: A node joins for the first time and gets a snapshot, but the leader of the log is lost before the entries follow. The node knows its cluster and has no vote yet, so the two have no quorum.
tags: [quorum, state]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

workload:
  - {id: w, kind: state-register, clients: 3, keys: 2, think: 20ms, from: 1s, until: 5s}

steps:
  - {at: 0s, for: 1s, power-off: n3}
  - {when: "at_commit(n3)", id: lost, power-off: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: noticed, that: "not member(n1)", after: lost, within: 30s}
  sometimes:
    - {id: no-vote, that: "member(n2) and member(n3) and not member(n1) and not quorate(n2)"}
