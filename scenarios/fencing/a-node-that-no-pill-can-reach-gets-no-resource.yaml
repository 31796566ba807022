# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-no-pill-can-reach-gets-no-resource
summary: n1 boots without its path to the disk of the pill, so the others could not fence it. It later loses its power.
seeds: 1..50
limit: 8m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pill, agent: fence_poison_pill, timeout: 30s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
steps:
  - {at: 10s, for: 80s, fail-device: {device: pill, from: n1}}
  - {at: 11s, restart: {node: n1, down-for: 10s, join-timeout: 10s}}
  - {at: 80s, id: loss, power-off: n1}
expect:
  eventually:
    - {id: serves, that: "down(n1) and running(app)", after: loss, within: 3m, hold: 5s}
  always:
    - {id: elsewhere, that: "running(app) and owner(app) != n1", from: 15s}
  sometimes:
    - {id: votes, that: "quorate(n1)", from: 25s}
