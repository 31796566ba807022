# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rule-keeps-remote-nodes-from-looking-for-a-resource
summary: The agent of a service hangs on a remote node. A rule by the kind of the node spares it the probe, and the service never runs there.
tags: [operator]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, edge: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:nginx", prefer: {edge: 100, n1: 10}}
  constraints:
    - {location: "web if #kind eq remote", score: -INFINITY, resource-discovery: never}

steps:
  - {at: 0s, fail-resource: {id: web, node: edge, action: monitor, how: hang}}
  - {at: 10s, id: loss, power-off: n1}

expect:
  never:
    - {id: on-the-remote-node, that: "active_on(edge, web) > 0"}
  eventually:
    - {id: waits-for-no-probe, that: "owner(web) == n1", within: 9s}
    - {id: stays-on-members, that: "running(web) and owner(web) != n1 and owner(web) != edge", after: loss, within: 20s, hold: 5s}
  sometimes:
    - {id: taken-over, that: "takeover(web)"}
