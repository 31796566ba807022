# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-target-role-unpromoted-keeps-a-clone-without-a-primary
summary: db runs on all nodes and is promoted only while its target-role is Started. No change of the role stops an instance.
tags: [placement]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", meta: {target-role: Unpromoted}, clone: {promotable: true}}

steps:
  - {at: 15s, id: allow, edit: resource update db meta target-role=Started}
  - {at: 30s, id: forbid, edit: resource update db meta target-role=Unpromoted}

expect:
  always:
    - {id: runs, that: "active(db) == 3", from: allow}
  never:
    - {id: early, that: "promoted(db) > 0", until: allow}
  eventually:
    - {id: demoted, that: "promoted(db) == 0", after: forbid, within: 5s, hold: 10s}
  sometimes:
    - {id: primary, that: "promoted(db) == 1", from: allow}
