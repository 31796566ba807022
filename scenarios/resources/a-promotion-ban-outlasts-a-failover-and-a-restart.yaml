# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-promotion-ban-outlasts-a-failover-and-a-restart
summary: The primary bans its peers from promotion and is lost. Despite a new configuration and a restart of all, none is promoted until the ban is lifted.
tags: [resources]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsqlms", clone: {promotable: true}}

steps:
  - {at: 5s, for: 55s, attribute: {node: n1, name: promotion-ban/db}}
  - {at: 10s, power-off: n1}
  - {at: 20s, id: change, reconfigure: {prefer: {resource: db, node: n2}}}
  - {at: 30s, id: restart, crash: {node: [n2, n3], down-for: 1s}}
  - {at: 59s, id: last, wait: {until: "active(db) == 2", within: 1s}}

expect:
  never:
    - {id: outdated-primary, that: "primary(db) == n2 or primary(db) == n3", from: change, until: last}
  eventually:
    - {id: lifted, that: "primary(db) == n2", after: last, within: 30s, hold: 5s}
  sometimes:
    - {id: only-replicas, that: "done(restart) and active(db) == 2 and promoted(db) == 0"}
