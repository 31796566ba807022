# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-recovery-keeps-the-longest-log-of-the-survivors
summary: Of five nodes two are left. The command is given on the one that has missed a disable, which still holds.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: old, agent: "ocf:heartbeat:Dummy"}

steps:
  - {when: stable and members == all, attribute: {node: n1, name: kept}}
  - {after: 2s, power-off: n4}
  - {when: fenced(n4) and stable, id: disable, config: {disable: old}}
  - {when: done(disable) and stable and active(old) == 0, id: lost, power-off: [n1, n2, n3]}
  - {after: 1s, power-on: n4}
  - {after: 20s, id: recover, recover: n4}

expect:
  never:
    - {id: forgotten, that: done(lost) and active(old) > 0}
    - {id: survivor-fenced, that: fenced(n5)}
  eventually:
    - {id: serves, that: running(app) and quorate(n4) and quorate(n5), after: recover, within: 30s, hold: 3s}
  sometimes:
    - {id: down, that: done(lost) and active(app) == 0}
