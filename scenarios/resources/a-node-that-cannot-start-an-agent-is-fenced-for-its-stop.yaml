# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-cannot-start-an-agent-is-fenced-for-its-stop
summary: A node can start no process. Its monitors prove nothing, so the service stays. When it must stop, the node is fenced before the service moves.
tags: [resources, fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n3: 100}}

steps:
  - {at: 5s, for: 1m, fail-resource: {id: app, node: n3, how: cannot-run, action: monitor}}
  - {at: 5s, for: 1m, fail-resource: {id: app, node: n3, how: cannot-run, action: stop}}
  - {at: 15s, id: emptied, standby: n3}

expect:
  always:
    - {id: stays, that: "owner(app) == n3", from: 5s, until: emptied}
  eventually:
    - {id: moves, that: "running(app) and owner(app) != n3", after: emptied, within: 2m}
  sometimes:
    - {id: fenced, that: "fenced(n3)"}
