# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-shutdown-lock-leaves-the-address-with-its-primary
summary: The node of the primary reboots under shutdown-lock. The address follows the new primary, and does not pull it back.
tags: [resources]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  properties: {shutdown-lock: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - {colocation: "vip with promoted db"}

steps:
  - {at: 5s, id: reboot, restart: {node: n1, down-for: 20s}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: follows, that: "owner(vip) == n2 or owner(vip) == n3", after: reboot, within: 10s, hold: 30s}
  sometimes:
    - {id: was-there, that: "owner(vip) == n1"}
