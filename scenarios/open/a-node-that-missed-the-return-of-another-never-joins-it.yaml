# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: the file of n2 lacks n3, so n2 has no address for it and drops its packets before the handshake. Only n1 could
# have passed on the revision that adds n3. A fix must let a machine outside the file open a session and replace the
# configuration, which a removed node that still has the key could then do too.
# Remedy: start n1, or start n2 with the cluster file of n3.
ocf: 1
name: a-node-that-missed-the-return-of-another-never-joins-it
summary: A node is off while a removed node is added again. The two are a majority when the third is lost, but they form no view, and the service stays down.
tags: [converges, reconfigure, tie-breaker]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  quorum: {auto-tie-breaker: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, reconfigure: {without: [n3]}, for: 14s}
  - {at: 8s, power-off: n2}
  - {at: 16s, restart: n3}
  - {at: 25s, id: loss, power-off: n1}
  - {at: 25s, power-on: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: majority-up, that: "up(n2) and up(n3)", from: loss}
