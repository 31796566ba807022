# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: maintenance-mode-defers-a-recovery
summary: A resource that dies under maintenance is recovered only afterwards. Edits add up and are taken back.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 200ms..400ms}]
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, prefer: {n1: 100, n2: 50}, watch: {reports: true}}

steps:
  - {when: stable and members == all and owner(vip) == n1, id: avoid, edit: constraint add location vip avoids n1}
  - {when: stable and owner(vip) == n2, maintenance-mode: true}
  - {after: 15s, id: dies, fail-resource: {id: vip, node: n2, how: die}}
  - {after: 6s, id: resume, maintenance-mode: false}
  - {when: stable and running(vip), id: allow, edit: constraint remove location vip avoids n1}
  - {after: 0s, edit: constraint add location vip prefers n3}

expect:
  always:
    - {id: once, that: active(vip) <= 1}
  eventually:
    - {id: left-alone, that: active(vip) == 0, after: dies, within: 1s, hold: 4s}
    - {id: recovered, that: owner(vip) == n2, after: resume, within: 30s}
    - {id: moved, that: owner(vip) == n3, after: allow, within: 30s}
  sometimes:
    - {id: reached, that: "done(dies) and active(vip) == 0"}
