# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-agent-that-asks-for-unfencing-is-unfenced-whatever-its-name
summary: Only the meta-data of the agent show that it cuts storage. Each node registers before it starts anything, and again after it was fenced.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: lun, agent: "sim:unfencing"}]
  resources:
    - {id: data, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 40s, id: lost, for: 15s, pause: n3}

expect:
  never:
    - {id: unregistered, that: "owner(data) == n3 and not has_storage(n3)", until: lost}
  eventually:
    - {id: moves, that: "running(data) and owner(data) != n3 and not has_storage(n3)", after: lost, within: 14s}
    - {id: back, that: "has_storage(n3) and owner(data) == n3 and fence_attempts(n3) == 1", after: lost, within: 1m}
  sometimes:
    - {id: storage-cut, that: "not has_storage(n3)", from: lost}
