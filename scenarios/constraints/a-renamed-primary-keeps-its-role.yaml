# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-renamed-primary-keeps-its-role
summary: Replicated storage gets another id under its file system. Its promotion scores follow.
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
  - {at: 10s, id: change, reconfigure: {rename: disk}}
expect:
  always:
    - {id: runs, that: "promoted(disk) == 1 and running(web)", from: 9s}
  eventually:
    - {id: applied, that: "change(n1) == 1", after: change, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(disk) > 0"}
