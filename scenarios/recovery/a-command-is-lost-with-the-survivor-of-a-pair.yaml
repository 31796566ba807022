# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Only n1 has stored the second command, and the operator gives n1 up. So L1 must not demand that the resource runs.
ocf: 1
name: a-command-is-lost-with-the-survivor-of-a-pair
summary: A resource is enabled while one node of a pair is off. The other node is then lost, and the first goes on with the resource disabled.
tags: [converges, recovery]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 5s, config: {disable: app}}
  - {at: 10s, power-off: n2}
  - {at: 20s, config: {enable: app}}
  - {at: 30s, power-off: n1}
  - {at: 35s, power-on: n2}
  - {at: 60s, id: confirm, fence-confirm: {node: n1, without-quorum: true}}

expect:
  always:
    - {id: stays-disabled, that: "active(app) == 0", from: confirm}
  eventually:
    - {id: goes-on, that: "quorate(n2)", after: confirm, within: 30s}
  sometimes:
    - {id: enabled, that: "running(app)", from: 20s}
