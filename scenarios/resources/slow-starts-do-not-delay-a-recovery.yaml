# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: slow-starts-do-not-delay-a-recovery
summary: Slow starts take all that node-action-limit allows. A web server that dies is restarted at once, and the third start waits.
tags: [slow]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1]
  properties: {node-action-limit: 2}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 1s}
    - {id: vm1, agent: "ocf:heartbeat:Dummy", start-timeout: 60s}
    - {id: vm2, agent: "ocf:heartbeat:Dummy", start-timeout: 60s}
    - {id: vm3, agent: "ocf:heartbeat:Dummy", start-timeout: 60s}

steps:
  - {at: 10s, config: {disable: vm1}}
  - {at: 11s, config: {disable: vm2}}
  - {at: 12s, config: {disable: vm3}}
  - {at: 15s, fail-resource: {id: vm1, action: start, how: slow, takes: 30s}}
  - {at: 15s, fail-resource: {id: vm2, action: start, how: slow, takes: 30s}}
  - {at: 15s, fail-resource: {id: vm3, action: start, how: slow, takes: 30s}}
  - {at: 20s, config: {enable: vm1}}
  - {at: 21s, config: {enable: vm2}}
  - {at: 22s, config: {enable: vm3}}
  - {at: 25s, id: dies, fail-resource: {id: web, how: die}}

expect:
  always:
    - {id: one-web, that: "active(web) <= 1"}
  eventually:
    - {id: restarted, that: "running(web) and failcount(web) > 0", after: dies, within: 4s}
    - {id: all-run, that: "running(vm1) and running(vm2) and running(vm3) and stable", after: dies, within: 70s}
  sometimes:
    - {id: died, that: "active(web) == 0", from: dies}
