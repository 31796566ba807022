# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-edit-outlives-a-new-cluster-file
summary: A resource gets a constraint, is deleted and created again, and is stopped by a property.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 200ms..400ms}]
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, prefer: {n1: 100, n2: 50}, watch: {reports: true}}

steps:
  - {when: stable and members == all and owner(vip) == n1, edit: constraint add location vip prefers n3}
  - {when: stable and owner(vip) == n3, id: delete, reconfigure: {remove: vip}}
  - {when: active(vip) == 0, after: 1s, id: create, reconfigure: {}}
  - {when: stable and running(vip), id: stop-all, edit: property set stop-all-resources=true}

expect:
  always:
    - {id: once, that: active(vip) <= 1}
  eventually:
    - {id: deleted, that: active(vip) == 0, after: delete, within: 1m}
    - {id: created, that: owner(vip) == n3, after: create, within: 1m}
    - {id: stopped, that: active(vip) == 0, after: stop-all, within: 1m}
  sometimes:
    - {id: reached, that: "done(delete) and stable"}
