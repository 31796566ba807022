# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: fast-detection-shortens-a-long-token
summary: The token is 10 s, and the file asks for fast detection. A killed daemon is missed after a quarter of that.
tags: [network]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 10s, fast-detection: true}
  properties: {resource-stickiness: 100}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 60s..62s, id: killed, kill: n1}

expect:
  always:
    - {id: one-vip, that: "active(vip) <= 1"}
  eventually:
    - {id: missed, that: "members == [n2, n3]", after: killed, within: 4s}
    - {id: failover, that: "running(vip) and owner(vip) != n1", after: killed, within: 9s}
  sometimes:
    - {id: fenced, that: "fenced(n1)", from: killed}
