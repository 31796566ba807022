# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-unregistered-node-takes-nothing-over
summary: No node has registered, for want of meta-data. One restarts, reads them, and finds itself fenced, though it can still write. The others register before they take over.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 2s}
  fencing: [{id: lun, agent: "sim:unfencing"}]
  resources:
    - {id: data, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 0s, for: 20s, fail-device: {device: lun, from: [n1, n2], how: no-meta-data}}
  - {at: 0s, for: 4900ms, fail-device: {device: lun, from: n3, how: no-meta-data}}
  - {at: 4s, for: 10s, fail-resource: {id: data, action: stop, how: slow, takes: 3s}}
  - {at: 5s, id: learns, kill: {node: n3, down-for: 100ms}}

expect:
  always:
    - {id: keeps-power, that: "powered(n3)"}
  eventually:
    - {id: registered, that: "running(data) and has_storage(n1) and has_storage(n3)", after: learns, within: 1m}
  sometimes:
    - {id: unregistered, that: "owner(data) == n3 and not has_storage(n3)"}
