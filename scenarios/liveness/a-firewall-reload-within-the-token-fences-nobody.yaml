# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-firewall-reload-within-the-token-fences-nobody
summary: The token is 10 s. For 4 s the firewall of the owner rejects packets, as while its rules are loaded.
tags: [network]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 10s}
  properties: {resource-stickiness: 100}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 60s..62s, id: blip, for: 4s, reject: n1}

expect:
  always:
    - {id: serves, that: "owner(vip) == n1 and up(all) and members == all", from: blip}
  eventually:
    - {id: settles, that: "stable and owner(vip) == n1", after: blip, within: 30s, hold: 15s}
  sometimes:
    - {id: served, that: "running(vip)", from: blip}
