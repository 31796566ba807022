# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-whose-probe-fails-stops-after-its-file-system
summary: A daemon restarts, and its probe of the primary fails without naming the role. The users stop first all the same.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: r0}, monitor: 1s, clone: {promotable: true, notify: true}, prefer: {n1: 100}}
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
  - {at: 15s, id: fault, kill: {node: n1, down-for: 100ms}}
  - {at: 15s, fail-resource: {id: disk, node: n1, action: monitor, how: fail, count: 1}}
expect:
  eventually:
    - {id: recovers, that: "failcount(disk) == 1 and running(web)", after: fault, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(disk) > 0"}
  always:
    - {id: peers-stay, that: "up(n2)", from: 5s}
