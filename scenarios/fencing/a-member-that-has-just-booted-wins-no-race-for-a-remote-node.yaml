# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-that-has-just-booted-wins-no-race-for-a-remote-node
summary: One member serves alone by the arbiter's vote. Its cable is pulled just as its peer starts, which is too far behind to take over. It waits, and then fences its remote node.
tags: [fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  quorum: {device: {host: arbiter, algorithm: lms}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {x1: 100}}

steps:
  - {at: 10s, power-off: n2}
  - {at: 60s, power-on: n2}
  - {when: "up(n2)", from: 60s, id: cable, for: 1m, unplug: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: runs, that: "done(cable) and running(app)", after: cable, within: 3m}
  sometimes:
    - {id: fenced, that: "fenced(x1)"}
