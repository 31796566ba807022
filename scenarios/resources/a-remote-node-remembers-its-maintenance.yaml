# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-remembers-its-maintenance
summary: The process of a remote node under maintenance starts again while no member answers. The node has no log, and still stops nothing.
tags: [operator, remote, durable]
seeds: 1..50

cluster:
  nodes: {n1: {}, edge: {remote: true}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}]

steps:
  - {at: 5s, id: order, maintenance: edge}
  - {at: 10s, power-off: n1}
  - {at: 12s, id: again, kill: {node: edge, down-for: 1s}}

expect:
  always: [{id: left-alone, that: "active_on(edge) == 1", from: order}]
  eventually: [{id: up, that: "done(again) and up(edge)", after: again, within: 5s, hold: 20s}]
  sometimes: [{id: alone, that: "up(edge) and not quorate(edge)", from: again}]
