# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-survivor-that-is-behind-trusts-no-attribute
summary: Of two nodes n2 is lost before n1 has caught up. n1 cannot know its attributes, and starts nothing until an operator recovers it.
seeds: 1..50
cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
    - {id: web, agent: "ocf:heartbeat:Dummy"}
  constraints: [{location: app if defined broken, score: -INFINITY}]
steps:
  - {at: 4s, attribute: {node: n1, name: broken}}
  - {at: 10s, power-off: n1}
  - {at: 20s, power-on: n1}
  - {when: "quorate(n1)", id: loss, power-off: n2}
  - {after: 30s, id: recovery, recover: n1}
expect:
  never: [{id: forbidden, that: "active_on(n1, app) > 0", from: 10s}]
  eventually: [{id: recovered, that: "owner(web) == n1", after: recovery, within: 15s, hold: 10s}]
  sometimes: [{id: alone, that: "fenced(n2) and quorate(n1)"}]
