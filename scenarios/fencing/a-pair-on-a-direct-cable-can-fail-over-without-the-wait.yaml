# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# With the default, the survivor would take the fault for its own, and wait 12 s longer.
ocf: 1
name: a-pair-on-a-direct-cable-can-fail-over-without-the-wait
summary: The serving node of a pair loses its power, and its peer loses the carrier of their cable. With the wait turned off, the peer fences at once.
tags: [converges, fencing]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  properties: {impaired-node-waits: false}
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n1: 5s}}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}]

steps:
  - {at: 20s, id: outage, for: 1m, power-off: n1}
  - {at: 20s, for: 1m, unplug: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: moves, that: "active_on(n2, app) == 1", after: outage, within: 8s}
  sometimes:
    - {id: alone, that: "quorate(n2) and down(n1)"}
