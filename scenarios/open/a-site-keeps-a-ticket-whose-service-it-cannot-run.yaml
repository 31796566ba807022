# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: a site renews its lease for as long as it has quorum. Nothing ties the lease to the resources that need it.
# A fix must give the ticket up when no node can start them, and keep two such sites from passing it to and fro.
# Remedy: revoke the ticket, and grant it at the other site.
ocf: 1
name: a-site-keeps-a-ticket-whose-service-it-cannot-run
summary: A service fails and cannot be started on any node of its site. The site keeps renewing the ticket, so the service is down at both sites until an operator moves it.
tags: [site-fails-over, tickets]
seeds: 1..50
limit: 10m
outcome: fail

cluster:
  name: north
  nodes: [n1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 20s, fail-resource: {id: vip, action: start}}
  - {at: 21s, id: death, fail-resource: {id: vip, how: die}}

expect:
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: starts, that: "running(vip)", after: granted, within: 6s}
  sometimes:
    - {id: down, that: "not running(vip)", from: death}
