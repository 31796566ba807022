# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rebooted-remote-node-is-not-judged-by-its-old-attributes
summary: A transient attribute admits a resource to a remote node, which reboots. The coordinator waits until the attribute is removed.
seeds: 1..50
limit: 5m

cluster:
  nodes: {n1: {}, x1: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {location: app if not_defined ready, score: -INFINITY}

steps:
  - {at: 5s, attribute: {node: x1, name: ready, value: "1", until-boot: true}}
  - {at: 10s, power-off: x1}
  - {at: 19s, link: {from: x1, to: n1, latency: 20ms}}
  - {at: 20s, id: back, power-on: x1}
expect:
  never: [{id: banned, that: "active(app) > 0", from: back}]
  eventually: [{id: attached, that: "quorate(x1)", after: back, within: 2m, hold: 5s}]
  sometimes: [{id: ran, that: "owner(app) == x1"}]
