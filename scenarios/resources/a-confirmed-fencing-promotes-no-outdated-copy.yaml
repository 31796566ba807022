# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-confirmed-fencing-promotes-no-outdated-copy
summary: One node of a pair takes over from the primary, and is lost too. The first returns, and an operator confirms that its peer is off. Its copy waits for that peer.
tags: [clone]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n2: 3s}}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 10s, switchover: {resource: db, to: n1}}
  - {at: 20s, id: lost, power-off: n1}
  - {at: 50s, power-off: n2}
  - {at: 51s, power-on: n1}
  - {at: 70s, id: confirmed, fence-confirm: {node: n2, without-quorum: true}}
  - {at: 100s, id: back, power-on: n2}

expect:
  never:
    - {id: outdated, that: "promoted(db) == 1 and not up(n2)", from: confirmed}
  eventually:
    - {id: fails-over, that: "writable(db) == 1 and primary(db) != n1", after: lost, within: 25s, hold: 3s}
    - {id: runs, that: "active(db) == 1", after: confirmed, within: 15s}
    - {id: healed, that: "writable(db) == 1 and streaming(db) == 1", after: back, within: 60s, hold: 3s}
  sometimes:
    - {id: goes-on-alone, that: "writable(db) == 1 and not up(n1)", from: lost}
