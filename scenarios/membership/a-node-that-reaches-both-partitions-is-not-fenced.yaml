# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-reaches-both-partitions-is-not-fenced
summary: A few heartbeats are lost before the network splits. n1 reaches both sides, and joins the side with most votes.
tags: [partition]
seeds: 1..50
limit: 60s
cluster:
  nodes: {n1: {}, n3: {votes: 3}, n4: {}, n5: {}, n6: {}, n7: {votes: 3}, n8: {votes: 3}, n9: {votes: 3}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
network:
  default: {loss: 1%}
steps:
  - at: 10s
    id: split
    partition: [[n1, n4, n5, n6, n8], [n1, n3, n7, n9]]
    for: 20s
expect:
  never: [{id: majority-not-fenced, that: fenced(n1) or fenced(n3) or fenced(n7) or fenced(n9)}]
  eventually: [{id: joined, that: "members(n1) == [n1, n3, n7, n9]", after: split, within: 8s, hold: 5s}]
  sometimes: [{id: minority-fenced, that: fenced(n8)}]
