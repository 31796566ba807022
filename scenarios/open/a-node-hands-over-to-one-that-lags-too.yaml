# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: n1 reports that it cannot apply the revision, so resources prefer other nodes. The write of n2 hangs, so it has
# reported nothing. A fix must prefer only nodes that have applied the revision.
# Remedy: none is needed for the service. Make the cluster files writable.
ocf: 1
name: a-node-hands-over-to-one-that-lags-too
summary: No node can write its cluster file. The first one to report that hands its primary to a node that has not applied the change either.
tags: [no-needless-demotion, reconfigure]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:pacemaker:Stateful", clone: {promotable: true}}

steps:
  - {at: 3s, standby: n2, for: 2s}
  - {at: 30s, disk: {node: n2, how: config-stall}, for: 30s}
  - {at: 30s, id: change, edit: property set batch-limit=2}
  - {at: 31s, disk: {node: n1, how: config-error}, for: 30s}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: starts, that: "promoted(db) == 1", within: 10s}
  sometimes:
    - {id: on-n1, that: "primary(db) == n1", from: change}
