# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A site knows the holder of a ticket only from the arbiters, which pass on that it cannot run its resources.
ocf: 1
name: a-site-warns-while-the-holder-of-its-ticket-runs-nothing
summary: The other site holds the ticket and runs nothing, and the arbiter is down for a while. The health of this site is not OK.
tags: [no-false-ok, tickets]
seeds: 1..50
limit: 6m

cluster:
  name: north
  nodes: [n1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 3s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 20s, acquire-after: 20s}

other-cluster:
  nodes: [s1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 3s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}

steps:
  - {at: 0s, other-site: take}
  - {at: 0s, other-site: {fail-resource: {id: vip, action: start}}, for: 10s}
  - {at: 5s, id: outage, fail-witness: {}, for: 90s}

expect:
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: quorate, that: "quorate(n1)", within: 10s}
  sometimes:
    - {id: down, that: "not running(vip)", from: outage}
