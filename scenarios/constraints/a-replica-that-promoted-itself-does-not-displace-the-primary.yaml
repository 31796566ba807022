# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-replica-that-promoted-itself-does-not-displace-the-primary
summary: A monitor finds a replica promoted, with the score of the primary. The replica is recovered.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: r0}, monitor: 1s, clone: {promotable: true, notify: true}}
steps:
  - {at: 3s, for: 4s, move: {resource: disk, to: n2}}
  - {at: 20s, id: fault, by-hand: {id: disk, node: n1, action: promote}}
expect:
  eventually:
    - {id: stays, that: "failcount(disk) == 1 and primary(disk) == n2 and active(disk) == 3", after: fault, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(disk) > 0"}
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
