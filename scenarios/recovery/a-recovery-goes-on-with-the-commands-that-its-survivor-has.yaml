# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-recovery-goes-on-with-the-commands-that-its-survivor-has
summary: An operator enables a resource while a node is off, and later recovers the cluster from that node. Only lost nodes had the enable, so the resource is disabled again.
tags: [recovery]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, config: {disable: app}}
  - {at: 5s, power-off: n3}
  - {at: 10s, config: {enable: app}}
  - {at: 15s, power-off: [n1, n2]}
  - {at: 16s, power-on: n3}
  - {at: 40s, id: recovery, recover: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    - {id: disabled-again, that: "quorate(n3) and active(app) == 0", after: recovery, within: 30s, hold: 5s}
  sometimes:
    - {id: enabled-without-n3, that: "running(app) and down(n3)"}
