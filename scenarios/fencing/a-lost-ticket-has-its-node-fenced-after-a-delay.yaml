# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lost-ticket-has-its-node-fenced-after-a-delay
summary: A ticket is revoked whose loss has a node fenced. The device has a long delay, in which the cluster is at rest, and the fencing is still needed after it.
tags: [fencing, tickets]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 300ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n1: 8s, n2: 8s, n3: 8s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}
  constraints:
    - {ticket: app needs site, loss-policy: fence}

steps:
  - {at: 2s, id: ticket, grant: {ticket: site}, for: 10s}
  - {at: 30s, power-on: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: fenced, that: "fenced(n3)", after: ticket, within: 30s}
  sometimes:
    - {id: delayed, that: "running(app)", from: 18s}
