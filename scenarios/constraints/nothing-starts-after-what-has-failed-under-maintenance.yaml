# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: nothing-starts-after-what-has-failed-under-maintenance
summary: The probe of a file system fails on a node under maintenance. The service that follows it waits until it runs.
seeds: 1..50
cluster:
  nodes: [n1, n2]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: fs, agent: "ocf:heartbeat:Dummy"}
    - {id: app, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - order: fs then app
steps:
  - {at: 0s, for: 2s, maintenance-mode: true}
  - {at: 0s, for: 5s, fail-resource: {id: fs, action: monitor}}
  - {at: 0s, id: repair, for: 10s, maintenance: n2}
expect:
  eventually:
    - {id: both-run, that: "done(repair) and running(fs) and running(app)", after: repair, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: running(app)}
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
