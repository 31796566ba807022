# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-start-that-a-revoke-overtakes-is-undone
summary: The command to start a resource is stuck on a link while its ticket is revoked. It arrives late, and the resource is stopped again.
tags: [operators]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}
  constraints:
    - {ticket: "app needs site", loss-policy: stop}

steps:
  - at: 3s
    link: {from: n1, to: n2, latency: 600ms}
  - at: 5s
    link: {from: n1, to: n2, latency: 1200ms}
  - at: 7s
    link: {from: n1, to: n2, latency: 1800ms}
  - at: 9s
    link: {from: n1, to: n2, latency: 2400ms}
  - at: 12s
    id: granted
    for: 100ms
    grant: {ticket: site}
  - at: 16s
    id: healed
    heal: all

expect:
  never:
    - {id: no-fencing, that: "fenced(any)"}
  eventually:
    - {id: stopped, that: "active(app) == 0", after: healed, within: 30s, hold: 5s}
  sometimes:
    - {id: late-start, that: "running(app)", from: granted}
