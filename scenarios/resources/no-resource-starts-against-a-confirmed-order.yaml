# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: no-resource-starts-against-a-confirmed-order
summary: Operators disable a resource and empty nodes while coordinators and disks fail. What they were told is done holds on every later coordinator.
tags: [operator, durable, chaos, remote]
seeds: 1..50
limit: 10m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, edge: {remote: true}}
  fencing: [{id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100, n2: 50}}

steps:
  - {at: 8s, id: swarm, for: 80s, chaos: {mean-gap: 3s, mix: [kill, crash, partition, slow-disk, fast-reboot, standby]}}
  - {at: 10s..20s, every: 20s, times: 4, config: {disable: app}}
  - {at: 22s..28s, every: 20s, times: 4, config: {enable: app}}
  - {at: 2m, id: last, config: {enable: app}} # Orders through two nodes may overtake each other in the swarm.

expect:
  always:
    - {id: once, that: "active(app) <= 1 and active(web) <= 1"}
  eventually:
    - {id: runs, that: "running(app) and running(web)", after: last, within: 5m, hold: 5s}
  sometimes:
    - {id: disabled, that: "active(app) == 0 and running(web)", during: swarm}
