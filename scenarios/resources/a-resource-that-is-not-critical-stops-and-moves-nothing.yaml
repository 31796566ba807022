# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-that-is-not-critical-stops-and-moves-nothing
summary: An attribute of the file places shop on n2. Its member report and its follower backup fail there and stay stopped, until shop moves for its own reasons.
tags: [placement, failures]
seeds: 1..50
limit: 2m

cluster:
  nodes: {n1: {}, n2: {attributes: {disk: fast}}, n3: {}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - id: shop
      group:
        - {id: app, agent: "ocf:heartbeat:Dummy"}
        - {id: report, agent: "ocf:heartbeat:Dummy", monitor: 1s, meta: {migration-threshold: 1, critical: false}}
    - {id: backup, agent: "ocf:heartbeat:Dummy", monitor: 1s, meta: {migration-threshold: 1, critical: false}}
  constraints:
    - {location: shop if disk eq fast, score: 100}
    - {location: shop if disk eq broken, score: -INFINITY}
    - {colocation: backup with app}

steps:
  - {at: 15s, id: first, fail-resource: {id: report, how: die}}
  - {at: 20s, id: second, fail-resource: {id: backup, how: die}}
  - {at: 40s, id: broken, attribute: {node: n2, name: disk, value: broken}}

expect:
  always:
    - {id: stays, that: "owner(app) == n2", from: first, until: broken}
  eventually:
    - {id: stopped, that: "active(report) == 0 and active(backup) == 0", after: second, within: 4s, hold: 10s}
    - {id: whole, that: "active_on(n2) == 0 and active(report) == 1 and active(backup) == 1", after: broken, within: 10s}
  sometimes:
    - {id: together, that: "owner(report) == n2 and owner(backup) == n2"}
