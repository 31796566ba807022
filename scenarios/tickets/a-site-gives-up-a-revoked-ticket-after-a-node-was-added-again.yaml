# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-site-gives-up-a-revoked-ticket-after-a-node-was-added-again
summary: A node that has left is removed and added again, and cannot be fenced. Its site knows it to be off also after a restart, so another site can take over.
tags: [ticket, reconfigure]
seeds: 1..50
limit: 6m

cluster:
  name: north
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 1s, grant: {ticket: geo}}
  - {at: 1s, fail-device: {device: pdu}}
  - {at: 3s, reconfigure: {without: [n2]}, for: 5s}
  - {at: 6s, power-off: n2}
  - {at: 7s, crash: {node: n1, down-for: 2s, boots-in: 1s}}
  - {at: 30s, other-site: take}

expect:
  always:
    - {id: survivor-not-fenced, that: "not fenced(n1)"}
  eventually:
    - {id: starts, that: "members == all", within: 10s}
  sometimes:
    - {id: added-again, that: "change(n1) == 2 and down(n2)"}
