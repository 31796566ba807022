# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: each-kind-of-watch-notices-a-death
summary: Resources without a plain monitor die, and their watches notice it. A start grace hides a failed monitor.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: unit, agent: "ocf:heartbeat:Dummy", monitor: 0s, watch: {cgroup: /unit}}
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 0s, watch: {port: 80}}
    - {id: bus, agent: "ocf:heartbeat:Dummy", monitor: 0s, watch: {file: /run/bus}}
    - {id: deep, agent: "ocf:heartbeat:Dummy", monitor: 0s, watch: {monitors: [{interval: 2s, depth: 10}]}}
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 1s, watch: {start-grace: 10s}}
steps:
  - {at: 5s, fail-resource: {id: unit, how: die}}
  - {at: 5s, fail-resource: {id: web, how: die}}
  - {at: 5s, fail-resource: {id: bus, how: die}}
  - {at: 5s, fail-resource: {id: deep, how: die}}
  - {at: 4s, fail-resource: {id: app, node: all, action: monitor, how: fail, count: 1}}
  - {at: 18s, heal: all}
expect:
  always:
    - {id: recovered, that: "running(unit) and running(web) and running(bus) and running(deep)", from: 15s}
    - {id: grace, that: "running(app)", from: 3s}
  sometimes:
    - {id: has-run, that: "active(unit) > 0"}
  eventually:
    - {id: settles, that: "stable and active(unit) > 0", within: 60s, hold: 3s}
