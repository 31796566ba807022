# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-end-of-a-watched-process-is-noticed-at-once
summary: A resource without a monitor is moved, and later its process dies. Only the death counts as a failure.
tags: [agent, watch]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 0s, watch: {pid-file: /run/app.pid}, prefer: {n1: 100}}

steps:
  - {at: 15s, standby: n1}
  - {at: 20s..22s, id: dies, fail-resource: {id: app, how: die}}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: restarted, that: "running(app) and failcount(app) == 1", after: dies, within: 1s, hold: 5s}
  sometimes:
    - {id: moved, that: "running(app) and owner(app) != n1 and failcount(app) == 0"}
