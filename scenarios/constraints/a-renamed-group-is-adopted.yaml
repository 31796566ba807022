# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-renamed-group-is-adopted
summary: A group and its members get other ids, and their own back. Nothing stops.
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
  - {at: 10s, id: change, for: 10s, reconfigure: {rename: site}}
expect:
  always:
    - {id: runs, that: "running(fs) and running(web)", from: 5s}
  eventually:
    - {id: applied, that: "change(n1) == 2", after: change, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(fs) > 0"}
