# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-learns-of-unfencing-from-its-peers
summary: The fence agent of one node never gives meta-data. The others tell it that the device leaves a node running, so its clients hold their locks under a lease.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 2s}
  fencing: [{id: lun, agent: "sim:unfencing"}]
  resources:
    - {id: data, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

workload:
  - {id: leaders, kind: state-holder, clients: 6, keys: 3, think: 5s..15s, until: 40s}

steps:
  - {at: 0s, for: 45s, fail-device: {device: lun, from: n3, how: no-meta-data}}
  - {at: 15s, id: lost, for: 20s, unplug: n3}

expect:
  always:
    - {id: keeps-power, that: "powered(n3)"}
  eventually:
    - {id: unfenced, that: "has_storage(n3) and owner(data) == n3", within: 14s}
  sometimes:
    - {id: taken-over, that: "not has_storage(n3) and owner(data) != n3", from: lost}
