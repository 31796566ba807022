# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: each-action-has-its-own-timeout
summary: A monitor, a stop and a live migration hang. Each fails after its own timeout.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 1s, monitor-timeout: 2s}
    - {id: job, agent: "ocf:heartbeat:Dummy", stop-timeout: 2s, on-fail: {stop: block}}
    - {id: vm, agent: "ocf:heartbeat:Dummy", migrate-timeout: 2s, prefer: {n1: 10}, meta: {allow-migrate: true}}
steps:
  - {at: 5s, fail-resource: {id: app, node: all, action: monitor, how: hang, count: 1}}
  - {at: 0s, fail-resource: {id: job, node: all, action: stop, how: hang, count: 1}}
  - {at: 0s, fail-resource: {id: vm, node: all, action: migrate_to, how: hang, count: 1}}
  - {at: 5s, config: {disable: job}}
  - {at: 5s, move: {resource: vm, to: n2}}
  - {at: 18s, heal: all}
expect:
  always:
    - {id: monitor, that: "failcount(app) == 1", from: 15s}
    - {id: stop, that: "failcount(job) == 1", from: 15s}
    - {id: migration, that: "failcount(vm) == 1", from: 15s}
  sometimes:
    - {id: has-run, that: "active(app) > 0"}
  eventually:
    - {id: settles, that: "stable and active(app) > 0", within: 60s, hold: 3s}
