# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A resource that shutdown-lock keeps for its node claims no capacity on another one, not even for a moment.
ocf: 1
name: a-leave-under-shutdown-lock-stops-nothing-on-another-node
summary: A host with a large guest leaves for a reboot under shutdown-lock. The lesser guest on the other host runs on.
tags: [placement]
seeds: 1..50
limit: 5m

cluster:
  nodes: {n1: {utilization: {slots: 3}}, n2: {utilization: {slots: 3}}}
  quorum: {two-node: true}
  properties: {placement-strategy: utilization, shutdown-lock: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: large, agent: "ocf:heartbeat:VirtualDomain", utilization: {slots: 2}, meta: {priority: 10}}
    - {id: lesser, agent: "ocf:heartbeat:VirtualDomain", utilization: {slots: 2}}

steps:
  - {at: 30s, for: 1m, leave: owner(large)}

expect:
  always: [{id: runs-on, that: "running(lesser)", from: 10s}]
  eventually: [{id: starts, that: "running(large)", within: 10s}]
  sometimes: [{id: locked, that: "not running(large)", from: 30s}]
