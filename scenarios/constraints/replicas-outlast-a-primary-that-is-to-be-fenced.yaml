# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: replicas-outlast-a-primary-that-is-to-be-fenced
summary: A disk is disabled while the node of its primary waits to be fenced. The replicas run until that node is off.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 5s}]
  resources:
    - {id: disk, agent: "ocf:pacemaker:Stateful", clone: {promotable: true}, prefer: {n1: -INFINITY}}
    - {id: fs, agent: "ocf:heartbeat:Dummy", monitor: 1s}
  constraints:
    - colocation: fs with promoted disk
    - order: promote disk then start fs
steps:
  - {at: 10s, fail-resource: {id: fs, action: stop}}
  - {at: 10s, id: disabled, config: {disable: disk}}
expect:
  eventually:
    - {id: stopped, that: "active(disk) == 0", after: disabled, within: 30s, hold: 5s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
  always:
    - {id: replicated, that: "not done(disabled) or promoted(disk) == 0 or active(disk) == 2"}
