# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-arbiter-lets-the-smaller-site-survive
summary: Two sites of three and two nodes weigh the same. When the larger one loses its power, the arbiter gives the smaller one quorum.
tags: [quorum]
seeds: 1..50
limit: 4m

cluster:
  nodes:
    e1: {zone: east}
    e2: {zone: east}
    e3: {zone: east}
    w1: {zone: west}
    w2: {zone: west}
  quorum:
    device: {host: arbiter}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {e1: 100}}
    - {id: western, agent: "ocf:heartbeat:Dummy", meta: {quorum-scope: west}}

steps:
  - {at: 15s, id: lost, power-off: [e1, e2, e3]}

expect:
  always:
    - {id: west-serves, that: "running(western)", from: lost}
  eventually:
    - {id: fails-over, that: "owner(app) == w1 or owner(app) == w2", after: lost, within: 15s, hold: 5s}
  sometimes:
    - {id: fenced, that: "fenced(e1)"}
