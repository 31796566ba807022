# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-is-recovered-beside-its-unmanaged-user
summary: A primary crashes under an unmanaged service. It is promoted again on that node.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  properties: {resource-stickiness: 100}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: r0}, monitor: 1s, clone: {promotable: true, notify: true}}
    - {id: fs, agent: "ocf:heartbeat:symlink", params: {directory: /srv}}
    - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}}
  constraints:
    - {colocation: fs with promoted disk}
    - {order: promote disk then fs}
    - {colocation: web with fs}
    - {order: fs then web}
agents:
  - {agent: "ocf:heartbeat:apache", stop: 2s}
steps:
  - {at: 5s, unmanage: web}
  - {at: 10s, id: fault, fail-resource: {id: disk, node: primary(disk), how: die}}
expect:
  always:
    - {id: together, that: "active(fs) > 0 implies owner(fs) == owner(web)", from: 5s}
  eventually:
    - {id: recovers, that: "failcount(disk) == 1 and running(fs)", after: fault, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(disk) > 0"}
