# From protocol level 6 on, the users of an orphan are stopped for a second reason.
ocf: 1
name: a-replaced-resource-stops-under-its-user
summary: A file system gets another id and another agent. It is not unmounted under its user, and runs afterwards.
seeds: 1..50
protocol-levels: {from: 5}
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: site
      prefer: {n3: 10}
      group:
        - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {directory: /srv}, monitor: 60s}
        - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}}
steps:
  - {at: 10s, id: change, reconfigure: {replace: site}}
expect:
  always:
    - {id: nobody-is-fenced, that: "up(n1) and up(n2) and up(n3)", from: 5s}
    - {id: never-busy, that: "failcount(fs) == 0", from: 5s}
  eventually:
    - {id: runs, that: "change(n1) == 1 and running(fs) and running(web)", after: change, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(fs) > 0"}
