# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-foreign-history-merges
summary: Two reinstalled nodes found another cluster. The third has long run with the old data when it meets them.
seeds: 1..20
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 15s, power-off: all}
  - {at: 15s, for: 90s, unplug: n1}
  - {at: 16s, disk: {node: [n2, n3], how: reinstalled}}
  - {at: 55s, power-on: n1}
  - {at: 120s, disk: {node: n1, how: reinstalled}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
