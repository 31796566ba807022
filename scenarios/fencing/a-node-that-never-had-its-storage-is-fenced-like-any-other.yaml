# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-never-had-its-storage-is-fenced-like-any-other
summary: A node starts a resource before any fence agent has given meta-data, and its daemon dies. The others reserve the disk, fence it and recover the resource.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 2s}
  fencing: [{id: lun, agent: "sim:unfencing"}]
  resources:
    - {id: data, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 0s, for: 5s, fail-device: {device: lun, how: no-meta-data}}
  - {at: 4s, id: lost, kill: n3}

expect:
  always:
    - {id: keeps-power, that: "powered(n3)"}
  eventually:
    - {id: recovered, that: "running(data) and owner(data) != n3", after: lost, within: 2m}
  sometimes:
    - {id: unregistered, that: "owner(data) == n3 and not has_storage(n3)"}
