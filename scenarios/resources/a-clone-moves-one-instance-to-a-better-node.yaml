# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-clone-moves-one-instance-to-a-better-node
summary: The best node for a clone of two instances comes back. One instance moves there, and the other one is left alone.
tags: [clone]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: pair
      group: [{id: disk, agent: "ocf:heartbeat:Dummy"}, {id: app, agent: "ocf:heartbeat:Dummy"}]
      clone: {clone-max: 2, notify: true}
      prefer: {n2: 1, n3: 100}

steps:
  - {at: 5s, id: away, for: 10s, standby: n3}

expect:
  always:
    - {id: one-stays, that: "active_on(n2, app) == 1", from: away}
  eventually:
    - {id: back, that: "done(away) and active_on(n3, app) == 1 and stable", after: away, within: 15s, hold: 10s}
  sometimes:
    - {id: stand-in, that: "active_on(n1, app) == 1"}
