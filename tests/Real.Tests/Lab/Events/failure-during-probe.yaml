ocf: 1
name: failure-during-probe
summary: The primary fails while another node probes its replica.
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 3s}
  properties: {resource-stickiness: 100}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 500ms}
  resources:
    - {id: disk, agent: "ocf:heartbeat:Stateful", monitor: 3s, clone: {promotable: true}}
    - {id: fs, agent: "ocf:heartbeat:Dummy", monitor: 2s}
  constraints:
    - order: promote disk then start fs
    - colocation: fs with promoted disk

steps:
  - {when: stable, for: 4s, fail-resource: {id: disk, node: n3, how: slow, action: monitor, takes: 10s}}
  - {after: 0s, config: {refresh: disk}}
  - {after: 5s, fail-resource: {id: disk, node: n1, action: monitor, count: 1}}

expect:
  sometimes:
    - {id: served, that: running(fs)}
