# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-promotion-waits-for-the-stop-of-its-rival
summary: A backup must not run beside the primary, which moves to its node.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: r0}, monitor: 1s, clone: {promotable: true, notify: true}}
    - {id: backup, agent: "ocf:heartbeat:anything", prefer: {n2: 1}}
  constraints:
    - {colocation: backup with promoted disk, score: -INFINITY}
agents:
  - {agent: "ocf:heartbeat:anything", stop: 3s}
steps:
  - {at: 2s, move: {resource: disk, to: n1}}
  - {at: 10s, for: 5s, ban: {resource: backup, node: n3}}
  - {at: 20s, id: swap, move: {resource: disk, to: n2}}
expect:
  eventually:
    - {id: swapped, that: "primary(disk) == n2 and running(backup)", after: swap, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(disk) > 0"}
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
