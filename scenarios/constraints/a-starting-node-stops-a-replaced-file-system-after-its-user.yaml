# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-starting-node-stops-a-replaced-file-system-after-its-user
summary: A file system gets another id and another agent. The nodes restart for that change.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: lun, agent: fence_scsi}]
  resources:
    - id: site
      prefer: {n1: 10}
      group:
        - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {directory: /srv}, monitor: 60s}
        - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}}
steps:
  - {at: 10s, id: change, reconfigure: {replace: site, fencing: [{id: lun, timeout: 30s}]}}
expect:
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)", from: 5s}
    - {id: never-busy, that: "failcount(fs) == 0", from: 5s}
  eventually:
    - {id: runs, that: "change(n1) == 1 and running(fs) and running(web)", after: change, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(fs) > 0"}
