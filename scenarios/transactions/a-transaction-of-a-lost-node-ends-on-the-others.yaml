# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-transaction-of-a-lost-node-ends-on-the-others
summary: A node fails while its programs commit. The programs of the others finish its transactions within seconds, and need not wait until it is back or off.
tags: [workload, long]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 20s}

workload:
  - {id: programs, kind: transactions, clients: 12, keys: 2, think: 20ms..100ms, from: 5s, until: 60s}

steps:
  - {at: 30s, id: crash, crash: {node: n1, down-for: 60s}}

expect:
  always:
    - {id: a-majority-is-up, that: "up(majority)", from: 5s}
  eventually:
    - {id: in-use, that: "commits(n1) > 10", within: 28s}
    - {id: goes-on, that: "commits(n2) > 100", within: 60s}
  sometimes:
    - {id: lost, that: "not member(n1)", from: crash}
  limits:
    - {metric: in_doubt_seconds, max: "< 10s"}
