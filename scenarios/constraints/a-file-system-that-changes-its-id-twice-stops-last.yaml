# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-file-system-that-changes-its-id-twice-stops-last
summary: A group is renamed while its node is under maintenance, and then its file system is replaced. The instance with the first id is not unmounted under its user.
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
  - {at: 5s, id: repair, for: 20s, maintenance: n1}
  - {at: 10s, reconfigure: {rename: site}}
  - {at: 15s, reconfigure: {replace: site}}

expect:
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
    - {id: never-busy, that: "failcount(fs) == 0", from: 5s}
  eventually:
    - {id: runs, that: "done(repair) and running(fs) and running(web)", after: repair, within: 40s, hold: 5s}
  sometimes:
    - {id: changed-twice, that: "change(n1) == 2 and not done(repair)"}
