ocf: 1
name: migration
summary: A resource moves alive to another node. On its way back the target loses its power, and it is recovered.
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..400ms}
  resources:
    - {id: vm, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100, n2: 50}, meta: {allow-migrate: true}}

steps:
  - when: running(vm) and owner(vm) == n1 and members == all
    after: 1s
    id: empty
    standby: n1
  - when: running(vm) and owner(vm) == n2
    after: 1s
    fail-resource: {id: vm, action: migrate_to, how: slow, node: n2, takes: 4s}
  - after: 0s
    id: back
    unstandby: n1
  - after: 2s
    id: lost
    power-off: n1

expect:
  always:
    - {id: one-copy, that: "active(vm) <= 1"}
  eventually:
    - {id: moved, that: "running(vm) and owner(vm) == n2", after: empty, within: 2m}
    - {id: recovered, that: "running(vm) and owner(vm) != n1", after: lost, within: 2m, hold: 2s}
