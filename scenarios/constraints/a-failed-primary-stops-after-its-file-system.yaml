# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failed-primary-stops-after-its-file-system
summary: The monitor of a primary fails. Its users stop first, so its storage is not busy and no node is fenced.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: r0}, monitor: 1s, clone: {promotable: true, notify: true}}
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
  - {at: 10s, id: fault, fail-resource: {id: disk, node: primary(disk), action: monitor, rc: 9, count: 1}}
expect:
  always:
    - {id: nobody-is-fenced, that: "up(n1) and up(n2) and up(n3)", from: 5s}
  eventually:
    - {id: recovers, that: "failcount(disk) == 1 and running(web)", after: fault, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(disk) > 0"}
