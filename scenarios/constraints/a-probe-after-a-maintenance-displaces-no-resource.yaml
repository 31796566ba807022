# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-probe-after-a-maintenance-displaces-no-resource
summary: Two machines fill two nodes. While the more important one is probed, the other does not make room for it.
seeds: 1..50

cluster:
  nodes:
    n1: {utilization: {slots: 3}}
    n2: {utilization: {slots: 3}}
  quorum: {two-node: true}
  properties: {placement-strategy: utilization}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: large, agent: "ocf:heartbeat:VirtualDomain", utilization: {slots: 2}, meta: {priority: 10}}
    - {id: lesser, agent: "ocf:heartbeat:VirtualDomain", utilization: {slots: 2}}

steps:
  - {at: 5s, id: work, for: 5s, maintenance: owner(large)}

expect:
  always: [{id: both-run, that: "running(large) and running(lesser)", from: work}]
  eventually: [{id: over, that: done(work), after: work, within: 30s, hold: 5s}]
  sometimes: [{id: runs, that: running(lesser)}]
