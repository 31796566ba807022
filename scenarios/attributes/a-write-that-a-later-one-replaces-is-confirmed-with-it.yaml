# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Of the writes of one attribute that wait on a node, only the last is committed. They overlap, so each of the others
# takes effect for an instant. Here the last one changes nothing, so the log has no entry after the standby.
ocf: 1
name: a-write-that-a-later-one-replaces-is-confirmed-with-it
summary: A node with a stalled disk is told to revoke a ticket, put it in standby and revoke it again. It confirms all three, and the ticket is revoked.
tags: [operators, tickets]
seeds: 1..50
limit: 40s

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, n4: {}, n5: {}}
  timing: {token: 5s}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: sited, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {ticket: "sited needs site"}

steps:
  - {at: 3s, grant: {ticket: site}}
  - {at: 6s, restart: {node: n5, down-for: 3s}}
  - {at: 8s, disk: {node: n4, how: stall}, for: 4s}
  - {at: 8.1s, revoke: {ticket: site, node: n4}}
  - {at: 11s, revoke: {ticket: site, standby: true, node: n4}}
  - {at: 11.5s, id: last, revoke: {ticket: site, node: n4}}

expect:
  eventually:
    - {id: stopped, that: "active(sited) == 0", after: last, within: 10s, hold: 5s}
  sometimes:
    - {id: ran, that: "active(sited) == 1"}
  always:
    - {id: runs-once, that: "active(sited) <= 1"}
