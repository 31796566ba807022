ocf: 1
name: disable-before-fencing
summary: The disk is disabled, and the file system on its primary cannot stop.
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 3s}
  properties: {resource-stickiness: 100}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 3s}
  resources:
    - {id: disk, agent: "ocf:heartbeat:Stateful", monitor: 1s, clone: {promotable: true}}
    - {id: fs, agent: "ocf:heartbeat:Dummy", monitor: 2s}
  constraints:
    - order: promote disk then start fs
    - colocation: fs with promoted disk

steps:
  - {when: stable, fail-resource: {id: fs, node: n1, action: stop}}
  - {after: 0s, config: {disable: disk}}

expect:
  sometimes:
    - {id: served, that: running(fs)}
