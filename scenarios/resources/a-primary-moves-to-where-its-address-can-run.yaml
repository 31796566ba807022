# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-moves-to-where-its-address-can-run
summary: The start of an address has failed on one node, and the primary has to go there while its peer restarts. It moves back when the peer returns.
tags: [promotion]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: sync}, monitor: 2s, clone: {promotable: true}}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - {colocation: vip with promoted db}

steps:
  - {at: 15s, standby: n2, for: 2s}
  - {at: 25s, fail-resource: {id: vip, node: n2, action: start}, for: 5s}
  - {at: 25s, standby: n1, for: 3s}
  - {at: 70s, id: restart, restart: {node: n1, down-for: 5s}}
  - {at: 100s, id: later, power-on: all}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: served, that: "running(vip)", after: later, within: 10s}
  sometimes:
    - {id: without-address, that: "promoted(db) == 1 and not running(vip)", from: restart}
