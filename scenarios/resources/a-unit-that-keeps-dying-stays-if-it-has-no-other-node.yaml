# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-unit-that-keeps-dying-stays-if-it-has-no-other-node
summary: A systemd unit dies three times, but its disk exists on one node only. It restarts there, and so does a unit without a limit.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:heartbeat:Dummy", avoid: {n2: INFINITY, n3: INFINITY}}
    - {id: web, agent: "systemd:web", monitor: 1s}
    - {id: cache, agent: "systemd:cache", monitor: 1s, prefer: {n2: 10}, meta: {migration-threshold: INFINITY}}
  constraints:
    - {colocation: "web with disk"}
steps:
  - {at: 5s, fail-resource: {id: cache, how: die}}
  - {at: 15s, fail-resource: {id: cache, how: die}}
  - {at: 25s, fail-resource: {id: cache, how: die}}
  - {at: 5s, fail-resource: {id: web, how: die}}
  - {at: 15s, fail-resource: {id: web, how: die}}
  - {at: 25s, id: third, fail-resource: {id: web, how: die}}
expect:
  eventually:
    - {id: counted, that: "failcount(web) == 3 and owner(web) == n1", after: third, within: 10s, hold: 10s}
    - {id: unlimited, that: "failcount(cache) == 3 and owner(cache) == n2", after: third, within: 10s, hold: 10s}
  always:
    - {id: in-place, that: "active_on([n2, n3], web) == 0 and active_on([n1, n3], cache) == 0"}
  sometimes:
    - {id: down, that: "failcount(web) == 3 and active(web) == 0"}
