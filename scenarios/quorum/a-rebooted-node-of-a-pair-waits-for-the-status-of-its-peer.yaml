# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rebooted-node-of-a-pair-waits-for-the-status-of-its-peer
summary: n1 has fenced n2, and reboots while the power switch fails. It starts alone only when the switch reports that n2 is off.
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, power-off: n2}
  - {at: 20s, id: fault, for: 40s, fail-device: {device: pdu}}
  - {at: 21s, crash: {node: n1, down-for: 1s, boots-in: 2s}}
  - {at: 35s, kill: {node: n1, down-for: 1s}}

expect:
  always:
    - {id: waits, that: "not quorate(n1)", from: 22s, until: 59s}
  eventually:
    - {id: alone, that: "done(fault) and running(app)", after: fault, within: 60s}
  sometimes:
    - {id: fenced, that: "fenced(n2)"}
