# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restore-keeps-decisions-and-raises-tokens
summary: All disks are replaced. A disable, a ban and a standby come back with the backup, and no token goes back.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: old, agent: "ocf:heartbeat:Dummy"}

workload:
  - {id: leaders, kind: state-holder, clients: 3, keys: 1, think: exp(2s), until: 40s}

steps:
  - {when: stable and members == all, config: {disable: old}}
  - {after: 1s, ban: {resource: app, node: n1}}
  - {after: 1s, id: standby, standby: n2}
  - {when: done(standby) and stable and owner(app) == n3, id: backup, backup: n1}
  - {when: done(backup), attribute: {node: n1, name: lost}}
  - {after: 5s, id: restore, restore: all}

expect:
  never:
    - {id: forgotten, that: done(backup) and (active(old) > 0 or owner(app) == n1 or owner(app) == n2)}
  eventually:
    - {id: serves, that: stable and members == all and owner(app) == n3, after: restore, within: 1m, hold: 3s}
  sometimes:
    - {id: down, that: done(restore) and active(app) == 0}
