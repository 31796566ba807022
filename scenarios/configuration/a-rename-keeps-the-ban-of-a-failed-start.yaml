# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rename-keeps-the-ban-of-a-failed-start
summary: A resource fails to start on its favourite node, and is then renamed. It does not go back there.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", params: {state: /run/app}, prefer: {n1: 100}}

steps:
  - {at: 0s, fail-resource: {id: app, node: n1, action: start, count: 1}}
  - {at: 10s, id: change, reconfigure: {rename: app}}

expect:
  always:
    - {id: stays, that: "running(app) and owner(app) != n1", from: change}
  eventually:
    - {id: renamed, that: "change(n1) == 1 and stable", after: change, within: 10s, hold: 10s}
  sometimes:
    - {id: failed, that: "failcount(app) > 0"}
