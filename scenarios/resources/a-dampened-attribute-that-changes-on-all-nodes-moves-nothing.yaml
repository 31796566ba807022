# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-dampened-attribute-that-changes-on-all-nodes-moves-nothing
summary: The ping agents of all nodes miss the router within their time of dampening. The address stays, and moves only when one node has the router again.
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n2: 10}}
  constraints:
    - {location: vip if pingd eq 1 or not_defined pingd, score: 1000}

steps:
  - {at: 5s..8s, attribute: {node: n1, name: pingd, value: "0", dampen: 5s}}
  - {at: 5s..8s, id: lost, attribute: {node: n2, name: pingd, value: "0", dampen: 5s}}
  - {at: 5s..8s, attribute: {node: n3, name: pingd, value: "0", dampen: 5s}}
  - {at: 20s, id: back, attribute: {node: n1, name: pingd, value: "1", dampen: 5s}}
expect:
  always: [{id: stays, that: "owner(vip) == n2 or done(back)", from: lost}]
  eventually: [{id: moves, that: "owner(vip) == n1", after: back, within: 8s}]
  sometimes: [{id: together, that: "members == all", from: lost}]
