# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The arbiter cannot know how long it was down, so it lets the stored lease run anew. Until that has expired, this site
# takes the service to run at the other one.
ocf: 1
name: an-arbiter-that-restarts-reports-the-lease-of-a-lost-site
summary: The site that holds a ticket is lost while the only arbiter is down. The arbiter returns, and the ticket is taken when its old lease has run out.
tags: [tickets]
seeds: 1..50
limit: 6m

cluster:
  name: north
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}]
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 11s, acquire-after: 21s, renewal-freq: 2s}
  constraints:
    - {ticket: app needs geo}

steps:
  - {at: 5s, other-site: take}
  - {at: 20s, for: 60s, fail-witness: {how: down, name: a1}}
  - {at: 30s, id: loss, other-site: crash}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: takes-over, that: "running(app)", after: loss, within: 2m}
  sometimes:
    - {id: waits, that: "not running(app)", from: 100s}
