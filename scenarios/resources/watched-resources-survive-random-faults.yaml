# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: watched-resources-survive-random-faults
summary: The seed chooses the faults of one minute. The resources are watched in every way that there is.
tags: [chaos, watch]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - id: app
      agent: "ocf:heartbeat:Dummy"
      monitor: 0s
      watch: {monitors: [{interval: 300ms, role: Stopped}], heartbeat-timeout: 2s, start-grace: 1s}
      meta: {allow-migrate: true}
    - id: db
      agent: "ocf:heartbeat:Stateful"
      monitor: 2s
      watch:
        monitors: [{interval: 1s, depth: 10, role: Promoted}, {interval: 300ms, role: Stopped}]
        failures: 2
        jitter: 200ms
        pid-file: /run/db.pid
        cgroup: /system.slice/db.service
        port: 5432
        file: /run/db.socket
      clone: {clone-max: 2, promotable: true, notify: true}

steps:
  - {at: 10s, id: swarm, for: 60s, chaos: {mean-gap: 4s, then: heal-core}}

expect:
  always:
    - {id: once, that: "active(app) <= 1 and promoted(db) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(app) <= 1", after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: recovered, that: "failcount(app) > 0 and running(app)"}
