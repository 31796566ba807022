# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The promotion waits for the stop of what must not run beside it. That stop must not wait for the promotion in turn.
ocf: 1
name: a-promotion-and-its-rival-do-not-wait-for-each-other
summary: Two primaries belong on one node, where a reporting service must not run.
tags: [placement]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n2: 5s}}]
  resources:
    - {id: disk, agent: "ocf:test:disk", monitor: 2s, clone: {promotable: true}}
    - {id: db, agent: "ocf:test:db", monitor: 2s, clone: {promotable: true}}
    - {id: web, agent: "ocf:test:web", monitor: 2s, prefer: {n2: 50}}
    - {id: link, agent: "ocf:test:link", monitor: 2s, prefer: {n2: -INFINITY}}
    - {id: reports, agent: "ocf:test:reports", monitor: 2s, clone: {interleave: true}}
  constraints:
    - {colocation: disk with link}
    - {colocation: promoted db with promoted disk}
    - {colocation: reports with promoted disk, score: -INFINITY}
    - {colocation: reports with promoted db, score: -INFINITY}
    - {order: link then disk}
    - {order: promote disk then db}
    - {order: promote db then web}

agents:
  - {agent: "ocf:test:disk", start: 100ms..2s, stop: 100ms..1s}
  - {agent: "ocf:test:db", start: 100ms..2s, stop: 100ms..1s, attributes: [{name: master-db, started: "10"}]}
  - {agent: "ocf:test:web", start: 100ms..2s, stop: 100ms..1s}
  - {agent: "ocf:test:link", start: 100ms..2s, stop: 100ms..1s}
  - {agent: "ocf:test:reports", start: 100ms..2s, stop: 100ms..1s}

steps: []

expect:
  eventually:
    - {id: runs, that: "stable and running(web) and active(reports) == 1", within: 1m, hold: 10s}
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  sometimes:
    - {id: has-rival, that: "active(reports) == 2"}
