# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-does-not-push-out-its-follower
summary: The database would like to be with the cache, and no node has room for both. Neither chases the other from node to node.
tags: [placement]
seeds: 1..50

cluster:
  nodes: {n1: {utilization: {cpu: 2}}, n2: {utilization: {cpu: 2}}}
  quorum: {two-node: true}
  properties: {placement-strategy: utilization}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: cache, agent: "ocf:heartbeat:Dummy", utilization: {cpu: 1}}
    - {id: db, agent: "ocf:heartbeat:Dummy", utilization: {cpu: 2}, meta: {resource-stickiness: INFINITY, priority: 10}}
  constraints:
    - {colocation: "db with cache", score: 100}

steps: []

expect:
  never:
    - {id: overfull, that: "running(db) and running(cache) and owner(db) == owner(cache)"}
  eventually:
    - {id: at-rest, that: "running(db) and running(cache) and stable", within: 5s, hold: 20s}
  sometimes:
    - {id: apart, that: "owner(db) != owner(cache)"}
