# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: replicas-outlast-the-users-of-the-primary-at-a-cluster-stop
summary: The last writes of the users of a primary need its synchronous replicas.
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
  - {at: 10s, id: end, cluster-stop: n3}
expect:
  always:
    - {id: replicated, that: "active(fs) > 0 implies active(disk) == 3", from: 9s}
  eventually:
    - {id: stops, that: "active(disk) == 0", after: end, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(disk) > 0"}
