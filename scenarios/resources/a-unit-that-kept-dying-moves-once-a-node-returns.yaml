# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-unit-that-kept-dying-moves-once-a-node-returns
summary: A systemd unit dies three times while its node is alone, and restarts there. It moves when the other node returns much later.
seeds: 1..50
limit: 4m
cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "systemd:web", monitor: 1s, prefer: {n1: 100}}
steps:
  - {at: 3s, restart: {node: n2, down-for: 2m}}
  - {at: 15s, fail-resource: {id: web, how: die}}
  - {at: 20s, fail-resource: {id: web, how: die}}
  - {at: 25s, id: third, fail-resource: {id: web, how: die}}
expect:
  eventually:
    - {id: moved, that: "running(web) and owner(web) == n2", after: third, within: 3m, hold: 10s}
  always:
    - {id: runs-once, that: "active(web) <= 1"}
  sometimes:
    - {id: restarted, that: "failcount(web) == 3 and running(web) and owner(web) == n1", from: 60s}
