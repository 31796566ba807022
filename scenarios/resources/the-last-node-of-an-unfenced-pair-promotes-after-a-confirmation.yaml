# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The simulated operator follows the status after the claims have ended, and L1 then demands the promotion.
ocf: 1
name: the-last-node-of-an-unfenced-pair-promotes-after-a-confirmation
summary: A clone starts on the last node of a pair without fencing. Its promotion score cannot be committed until the peer is back or confirmed as off, as the status advises.
tags: [two-node, promotion]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", monitor: 2s, clone: {promotable: true}, avoid: {n2: INFINITY}}

steps:
  - {at: 2s, edit: "property set fencing-enabled=false"}
  - {at: 0s, fail-resource: {id: db, action: start, how: slow, takes: 8s}, for: 5s}
  - {at: 5s, id: loss, power-off: n2}

expect:
  always:
    - {id: waits, that: "promoted(db) == 0"}
  eventually:
    - {id: starts, that: "active(db) == 1", after: loss, within: 10s, hold: 10s}
  sometimes:
    - {id: alone, that: "quorate(n1) and down(n2)", from: loss}
