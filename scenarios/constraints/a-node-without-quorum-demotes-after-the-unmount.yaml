# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-without-quorum-demotes-after-the-unmount
summary: With the policy demote a node without quorum stops the users of its primary, and then demotes it.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: demote}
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
  - {at: 10s, id: outage, for: 20s, partition: [[n1], [n2], [n3]]}
expect:
  always:
    - {id: never-busy, that: "failcount(disk) == 0 and failcount(fs) == 0", from: 5s}
  eventually:
    - {id: demotes, that: "promoted(disk) == 0 and active(disk) == 3", after: outage, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(disk) > 0"}
