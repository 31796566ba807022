# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-circle-of-colocations-starts-nothing-against-them
summary: The application must run with its disk, and the disk would like to be with the application. While the disk is disabled, the application runs nowhere.
tags: [failover]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: disk, agent: "ocf:heartbeat:Dummy"}
    - {id: app, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {colocation: app with disk}
    - {colocation: disk with app, score: 10}

steps:
  - {at: 20s, id: disabled, config: {disable: disk}}
  - {at: 50s, id: enabled, config: {enable: disk}}

expect:
  always:
    - {id: together, that: "not (running(app) and running(disk)) or owner(app) == owner(disk)"}
  eventually:
    - {id: both-stop, that: "not running(disk) and not running(app)", after: disabled, within: 10s, hold: 15s}
    - {id: both-return, that: "running(app) and owner(app) == owner(disk)", after: enabled, within: 10s, hold: 20s}
  sometimes:
    - {id: both-ran, that: "running(app) and running(disk)", until: disabled}
