# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-outage-of-nearly-a-token-stops-nothing
summary: The token is 10 s. Outages of 9.5 s take up to five heartbeats and ten pings, and cost no node its place.
tags: [network]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 10s}
  properties: {resource-stickiness: 100, routers: [192.0.2.1]}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}
  constraints:
    - {location: vip if routers gt 0, score: 1000}

steps:
  - {at: 60s..62s, id: blip, for: 9500ms, unplug: n1}
  - {at: 120s..122s, for: 9500ms, reject: n1}
  - {at: 180s..182s, for: 9500ms, pause: n1}
  - {at: 240s..242s, for: 9500ms, drop: {from: n2, to: n1}}

expect:
  always:
    - {id: serves, that: "owner(vip) == n1 and not fenced(n1) and members == all", from: blip}
  eventually:
    - {id: settles, that: "stable and owner(vip) == n1", after: blip, within: 30s, hold: 15s}
  sometimes:
    - {id: served, that: "running(vip)", from: blip}
