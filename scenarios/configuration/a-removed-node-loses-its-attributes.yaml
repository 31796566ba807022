# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-removed-node-loses-its-attributes
summary: n3 has the attribute that the service needs. It is removed and added again, and does not get the service back.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  constraints:
    - {location: "web if not_defined has-data", score: -INFINITY}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 2s, attribute: {node: n3, name: has-data, value: "yes"}}
  - {at: 2s, attribute: {node: n1, name: has-data, value: "yes"}}
  - {at: 6s, for: 15s, remove-node: n3}
  - {at: 40s, id: standby, standby: n1}

expect:
  always:
    - {id: lacks-the-data, that: "quorate(n3) and active_on(n3, web) == 0", from: standby}
  eventually:
    - {id: nowhere, that: "active(web) == 0", after: standby, within: 5s, hold: 10s}
  sometimes:
    - {id: had-the-data, that: "owner(web) == n3"}
