# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-update-outlives-its-client
summary: A client is killed right after it has begun an update, and a second one while the resources restart for its update. Both resources run afterwards, with the new parameter.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 200ms..400ms}]
  resources:
    - id: site
      group:
        - {id: db, agent: "ocf:heartbeat:Dummy", params: {state: old}}
        - {id: web, agent: "ocf:heartbeat:Dummy"}

steps:
  - {when: stable and members == all and running(web), id: first, edit: resource update web op monitor timeout=30s}
  - {after: 1ms..60ms, kill-client: config}
  - {after: 5s, fail-resource: {id: db, how: slow, action: stop, takes: 5s}}
  - {when: stable, id: second, edit: resource update db state=new}
  - {when: active(web) == 0, id: killed, kill-client: config}

expect:
  always:
    - {id: once, that: active(db) <= 1 and not fenced(any)}
  eventually:
    - {id: interrupted, that: done(killed) and outdated(db) == 1, after: second, within: 1m}
    - {id: updated, that: running(db) and running(web) and outdated(db) == 0, after: killed, within: 1m, hold: 3s}
  sometimes:
    - {id: half-stopped, that: done(killed) and active(web) == 0 and active(db) == 1}
