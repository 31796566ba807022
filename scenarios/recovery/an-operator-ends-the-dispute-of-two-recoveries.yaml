# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The simulated operator follows the status after the claims have ended, and L1 then demands the service.
ocf: 1
name: an-operator-ends-the-dispute-of-two-recoveries
summary: Each node of a pair is recovered without the other. They keep each other out, until an operator moves one data directory away as the status advises.
tags: [recovery, two-node]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, power-off: all}
  - {at: 6s, power-on: n1}
  - {at: 25s, recover: n1}
  - {when: "quorate(n1)", from: 25s, power-off: n1}
  - {at: 40s, power-on: n2}
  - {at: 60s, recover: n2}
  - {when: "quorate(n2)", from: 60s, crash: {node: n2, down-for: 1s}}
  - {at: 70s, id: return, power-on: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 5s}
  sometimes:
    - {id: apart, that: "up(n1) and up(n2) and not quorate(n1)", from: return}
