# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rolled-back-disk-has-no-vote
summary: A resource is disabled while n3 is off. Then n1 fails, and n2 goes back to a snapshot. n3 remembers a later promise of n2, so the two wait for n1.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 10s, disk: {node: n2, how: snapshot}}
  - {at: 12s, id: again, restart: {node: n2, down-for: 1s}}
  - {after: 0s, wait: {until: "done(again) and members == all", for: 100ms}}
  - {after: 0s, power-off: n3}
  - {at: 40s, config: {disable: app}}
  - {at: 50s, power-off: n1}
  - {at: 50s, id: past, disk: {node: n2, how: rolled-back, takes: 1s}}
  - {at: 51s, power-on: n3}
  - {at: 90s, id: back, power-on: n1}

expect:
  never:
    - {id: votes, that: "quorate(n2) or quorate(n3)", from: 51s, until: back}
    - {id: disabled-resource-runs, that: "active(app) > 0", from: past}
  eventually: [{id: whole, that: "members == all and quorate(n2)", after: back, within: 20s, hold: 5s}]
  sometimes:
    - {id: meet, that: "members(n2) == [n2, n3]", from: past, until: back}
