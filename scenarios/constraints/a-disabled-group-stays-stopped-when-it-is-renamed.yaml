# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-disabled-group-stays-stopped-when-it-is-renamed
summary: A group is disabled for a repair, and gets another id. All daemons restart at about that time.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: site
      prefer: {n1: 10}
      group:
        - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {directory: /srv}, monitor: 60s}
        - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}}
steps:
  - {at: 5s, config: {disable: site}}
  - {at: 10s, id: change, reconfigure: {regroup: site}}
  - {at: 10s..10100ms, kill: {node: all, down-for: 1s}}
expect:
  always:
    - {id: stopped, that: "active(fs) == 0", from: 9s}
  eventually:
    - {id: applied, that: "change(n1) == 1", after: change, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(fs) > 0"}
