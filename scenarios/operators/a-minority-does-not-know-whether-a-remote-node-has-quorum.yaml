# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-minority-does-not-know-whether-a-remote-node-has-quorum
summary: The member to which a remote node is attached becomes very slow. The others have no quorum, and do not claim that the remote node has none.
tags: [operator, gray-failure]
seeds: 79106397..79106446
limit: 3m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, x1: {remote: true}}
  fencing: [{id: port, agent: fence_ifmib}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, for: 11s, disk: {node: n3, how: full}}
  - {at: 10s, restart: n1}
  - {at: 44s, restart: n3}
  - {at: 44s, slow: {node: n2, takes: 20ms..80ms}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 40s}
  sometimes:
    - {id: minority, that: "quorate(x1) and not quorate(n1)", from: 44s}
