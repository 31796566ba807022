# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-reported-failure-is-recovered
summary: A program reports a failure that its monitor does not see. The resource moves, because its migration threshold is 1.
tags: [agent, watch]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - id: app
      agent: "ocf:heartbeat:Dummy"
      watch: {reports: true}
      meta: {migration-threshold: 1}
      prefer: {n1: 100}

steps:
  - when: running(app) and owner(app) == n1 and stable
    after: 1s
    id: reports
    fail-resource: {id: app, how: report, node: n1}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: moved, that: "running(app) and owner(app) != n1", after: reports, within: 5s, hold: 2s}
  sometimes:
    - {id: counted, that: "failcount(app) == 1"}
