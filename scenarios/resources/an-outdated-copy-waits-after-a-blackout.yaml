# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-outdated-copy-waits-after-a-blackout
summary: A primary goes on alone, and then all nodes lose their power. The outdated copies return first, and wait without a failure until the primary is back.
tags: [clone]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 15s, for: 20s, ban: {resource: db, node: [n2, n3]}}
  - {at: 20s, power-off: all}
  - {at: 21s, id: dark, power-on: [n2, n3]}
  - {at: 80s, id: back, power-on: n1}

expect:
  always:
    - {id: waiting-is-no-failure, that: "failcount(db) == 0"}
    - {id: waits, that: "promoted(db) == 0 or up(n1)"}
  eventually:
    - {id: healed, that: "writable(db) == 1 and streaming(db) == 2", after: back, within: 40s, hold: 3s}
  sometimes:
    - {id: standbys-run, that: "active(db) == 2 and not up(n1)", from: dark}
