# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-unit-that-keeps-dying-moves
summary: A systemd unit without a migration-threshold dies three times on its preferred node, and then runs on another one.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "systemd:web", monitor: 1s, prefer: {n1: INFINITY}}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 192.0.2.9}}
  constraints:
    - {colocation: "vip with web"}
steps:
  - {at: 5s, fail-resource: {id: web, how: die}}
  - {at: 15s, fail-resource: {id: web, how: die}}
  - {at: 25s, id: third, fail-resource: {id: web, how: die}}
expect:
  eventually:
    - {id: moved, that: "running(web) and owner(web) != n1 and owner(vip) == owner(web)", after: third, within: 10s, hold: 10s}
  always:
    - {id: tolerant, that: "failcount(web) < 3 implies active_on([n2, n3], web) == 0"}
  sometimes:
    - {id: restarted, that: "failcount(web) == 2 and owner(web) == n1"}
