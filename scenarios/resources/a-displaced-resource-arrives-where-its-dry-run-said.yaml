# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-displaced-resource-arrives-where-its-dry-run-said
summary: A standby makes one machine take the room of another, which migrates to the node that the dry run has named.
seeds: 1..50

cluster:
  nodes:
    n1: {utilization: {slots: 3}}
    n2: {utilization: {slots: 3}}
    n3: {utilization: {slots: 3}}
    n4: {utilization: {slots: 3}}
  properties: {resource-stickiness: 100, placement-strategy: utilization}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: large, agent: "ocf:heartbeat:VirtualDomain", utilization: {slots: 2}, meta: {priority: 10}}
    - {id: lesser, agent: "ocf:heartbeat:VirtualDomain", utilization: {slots: 2}, meta: {allow-migrate: true}}
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, id: standby, standby: n1}

expect:
  eventually:
    - {id: displaced, that: "owner(large) == n2 and running(lesser) and stable", after: standby, within: 10s, hold: 3s}
  sometimes:
    - {id: there-first, that: "owner(lesser) == n2", until: standby}
  always:
    - {id: once, that: "active(lesser) <= 1"}
