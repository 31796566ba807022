# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-operator-forces-an-outdated-copy
summary: A primary goes on alone, and is lost. No outdated copy is promoted until an operator forces one. The former primary returns as a standby.
tags: [clone, operator]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 30s, switchover: {resource: db, to: n1}}
  - {at: 40s, for: 30s, standby: [n2, n3]}
  - {at: 60s, id: lost, for: 50s, power-off: n1}
  # Behind this write, the permit and the mark of the command are committed together.
  - {at: 89s, for: 3s, disk: {node: [n2, n3], how: slow, takes: 100ms}}
  - {at: 89700ms..90s, unmove: db}
  - {at: 90s, id: forced, force-promote: {resource: db, to: n3}}

expect:
  never: [{id: unforced, that: "promoted(db) == 1 and primary(db) != n3", from: lost}]
  eventually: [{id: whole, that: "primary(db) == n3 and active(db) == 3", after: forced, within: 60s, hold: 20s}]
  sometimes: [{id: waits, that: "active(db) == 2 and promoted(db) == 0", from: lost}]
