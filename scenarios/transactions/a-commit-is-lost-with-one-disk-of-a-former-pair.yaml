# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-commit-is-lost-with-one-disk-of-a-former-pair
summary: One node of a pair commits alone, and its disk is replaced. The loss shows only after a tie-breaker has replaced two-node, and is exempt all the same.
tags: [disk, reconfigure]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]

workload:
  - {id: orders, kind: transactions, clients: 6, keys: 2, think: exp(100ms), from: 1s, until: 40s, timeout: 1s}

steps:
  - {at: 5s, crash: {node: n1, down-for: 15s, boots-in: 1s}}
  - {at: 15s, disk: {node: n2, how: replaced, takes: 10s}}
  - {at: 20s, id: rule, reconfigure: {quorum: {auto-tie-breaker: true}}}

expect:
  always: [{id: n1-is-fenced-once, that: "fence_attempts(n1) <= 1"}]
  eventually: [{id: together, that: "members == all and change(n1) == 1", after: rule, within: 60s}]
  sometimes: [{id: alone, that: "quorate(n2) and down(n1)"}]
