# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The first schedule separates the address from the volume, and so stops the only instance of the database. The search for
# a better placement must count that instance as a candidate for the promotion.
ocf: 1
name: an-instance-is-promoted-where-both-of-its-needs-can-run
summary: A promotable database needs an address and a volume on its node. They prefer different nodes.
tags: [placement]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: address, agent: "ocf:test:address", monitor: 2s, prefer: {n1: -INFINITY}}
    - {id: volume, agent: "ocf:test:volume", monitor: 2s, prefer: {n1: 50, n3: -INFINITY}}
    - {id: db, agent: "ocf:test:db", monitor: 2s, clone: {promotable: true}}
  constraints:
    - {colocation: db with address}
    - {colocation: db with volume}
    - {order: volume then db}

agents:
  - {agent: "ocf:test:address", start: 100ms..2s, stop: 100ms..1s}
  - {agent: "ocf:test:volume", start: 100ms..2s, stop: 100ms..1s}
  - {agent: "ocf:test:db", start: 100ms..2s, stop: 100ms..1s}

steps: []

expect:
  eventually:
    - {id: has-primary, that: "stable and promoted(db) == 1", within: 1m, hold: 10s}
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  sometimes:
    - {id: together, that: "owner(address) == n2 and owner(volume) == n2"}
