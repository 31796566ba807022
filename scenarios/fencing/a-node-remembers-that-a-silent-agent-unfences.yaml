# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-remembers-that-a-silent-agent-unfences
summary: The daemons restart while their fence agent gives no meta-data. They still know that it leaves a node running, and wait for the leases of its clients.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 2s}
  fencing: [{id: lun, agent: "sim:unfencing"}]
  resources:
    - {id: data, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

workload:
  - {id: leaders, kind: state-holder, clients: 3, keys: 3, think: 5s..15s, until: 40s}

steps:
  - {at: 4s, for: 40s, fail-device: {device: lun, how: no-meta-data}}
  - {at: 5s, restart: {node: n1, down-for: 100ms}}
  - {at: 9s, restart: {node: n2, down-for: 100ms}}
  - {at: 13s, restart: {node: n3, down-for: 100ms}}
  - {at: 22s, id: lost, for: 15s, unplug: n3}

expect:
  always:
    - {id: keeps-power, that: "powered(n3)"}
  eventually:
    - {id: back, that: "has_storage(n3) and owner(data) == n3", after: lost, within: 1m}
  sometimes:
    - {id: storage-cut, that: "not has_storage(n3)", from: lost}
