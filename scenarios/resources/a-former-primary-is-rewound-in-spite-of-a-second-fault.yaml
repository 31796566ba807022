# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-former-primary-is-rewound-in-spite-of-a-second-fault
summary: The primary loses its power, and a standby takes writes within a second of the fencing. The former primary crashes again during its rewind, and still streams in the end.
tags: [clone]
seeds: 1..50
limit: 90s

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 15s, id: lost, power-off: n1}
  - {when: "fenced(n1)", wait: {until: "writable(db) == 1", within: 1s}}
  - {at: 25s, power-on: n1}
  - {when: "repairing(db) == 1", id: again, crash: {node: n1, down-for: 5s}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
    - {id: waiting-is-no-failure, that: "failcount(db) == 0"}
  eventually:
    - {id: healed, that: "streaming(db) == 2", after: again, within: 40s, hold: 3s}
  sometimes:
    - {id: outage, that: "writable(db) == 0", from: lost}
