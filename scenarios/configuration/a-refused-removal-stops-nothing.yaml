# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-refused-removal-stops-nothing
summary: n3 is not removed while maintenance would leave its clone running, nor while the others need its vote. It keeps running.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: ping, agent: "ocf:heartbeat:Dummy", clone: {}}

steps:
  - {at: 4s, id: first, for: 15s, maintenance-mode: true}
  - {at: 10s, remove-node: n3}
  - {at: 30s, power-off: n2}
  - {at: 40s, id: last, remove-node: n3}
  - {at: 60s, power-on: n2}

expect:
  always:
    - {id: stays, that: "quorate(n3) and active_on(n3, ping) == 1 and not fenced(n3)", from: first}
  eventually:
    - {id: whole, that: "members == all", after: last, within: 60s}
  sometimes:
    - {id: is-needed, that: "not up(n2)", from: last}
