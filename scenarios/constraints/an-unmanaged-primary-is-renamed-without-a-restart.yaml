# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-unmanaged-primary-is-renamed-without-a-restart
summary: An operator unmanages replicated storage, renames it, and manages it again. No instance stops.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: r0}, clone: {promotable: true}}
steps:
  - {at: 10s, id: repair, for: 10s, unmanage: disk}
  - {at: 15s, reconfigure: {rename: disk}}
expect:
  always:
    - {id: runs, that: "promoted(disk) == 1 and active(disk) == 3", from: 9s}
  eventually:
    - {id: applied, that: "done(repair) and change(n1) == 1", after: repair, within: 30s, hold: 10s}
  sometimes:
    - {id: has-run, that: "active(disk) > 0"}
