# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-that-keeps-losing-its-role-fails-over
summary: A primary gives up its role by itself. That is a failure, and counts towards migration-threshold.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: r0}, monitor: 1s, clone: {promotable: true, notify: true}, prefer: {n1: 100}, meta: {migration-threshold: 1}}
    - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {directory: /srv}}
    - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}}
  constraints:
    - {colocation: fs with promoted disk}
    - {order: promote disk then fs}
    - {colocation: web with fs}
    - {order: fs then web}
agents:
  - {agent: "ocf:heartbeat:apache", stop: 2s}
steps:
  - {at: 15s, id: fault, by-hand: {id: disk, node: n1, action: demote}}
expect:
  always:
    - {id: nobody-is-fenced, that: "up(n1) and up(n2) and up(n3)", from: 5s}
  eventually:
    - {id: moves, that: "active_on(n1, disk) == 0 and running(web)", after: fault, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(disk) > 0"}
