# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-changed-parameter-restarts-only-what-depends-on-it
summary: A member of a group is stopped with its old parameter and started with the new one. The member before it goes on.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: site
      group:
        - {id: fs, agent: "ocf:heartbeat:Dummy"}
        - {id: db, agent: "ocf:heartbeat:Dummy", params: {port: 1}}
        - {id: web, agent: "ocf:heartbeat:Dummy"}

steps:
  - {when: running(web) and stable, id: update, edit: resource update db port=2}
  - {when: not running(db), id: stopped, config: {cleanup: web}}

expect:
  always: [{id: fs-goes-on, that: running(fs), from: update}]
  eventually:
    - {id: restarted, that: running(web) and outdated(db) == 0, after: stopped, within: 30s, hold: 2s}
  sometimes: [{id: outdated, that: outdated(db) > 0}]
