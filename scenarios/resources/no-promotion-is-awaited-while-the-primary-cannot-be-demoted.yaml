# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: no-promotion-is-awaited-while-the-primary-cannot-be-demoted
summary: A blocked database holds its disk promoted on a node in standby. The address must not go ahead to a promotion that can never happen.
tags: [placement]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}}
    - {id: fs, agent: "ocf:heartbeat:Dummy"}
    - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 1s, on-fail: {monitor: block}}
    - {id: ip, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {colocation: "ip with promoted disk"}
    - {order: "promote disk then start fs"}
    - {colocation: "fs with promoted disk"}
    - {order: "fs then db"}
    - {colocation: "db with fs"}

steps:
  - {at: 10s, fail-resource: {id: db, action: monitor, count: 1}}
  - {at: 15s, standby: owner(db)}
  - {at: 20s, id: later, heal: all}

expect:
  never:
    - {id: unmounted, that: "active(db) == 1 and owner(fs) != owner(db)"}
    - {id: beside-a-replica, that: "done(later) and active(ip) == 1 and owner(ip) != primary(disk)"}
  eventually:
    - {id: at-rest, that: "stable and promoted(disk) == 1", after: later, within: 5s, hold: 5s}
  sometimes:
    - {id: held, that: "done(later) and standby(primary(disk))"}
