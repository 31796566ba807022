# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: machines-that-migrate-swap-two-full-nodes
summary: Each node has room for one of two machines, and an operator moves one to the node of the other.
seeds: 1..50
cluster:
  nodes: {n1: {utilization: {memory: 3}}, n2: {utilization: {memory: 3}}, n3: {}}
  properties: {placement-strategy: utilization}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: large, agent: "ocf:heartbeat:VirtualDomain", utilization: {memory: 2}, prefer: {n1: 10}, meta: {priority: 10, allow-migrate: true}}
    - {id: lesser, agent: "ocf:heartbeat:Xen", utilization: {memory: 2}, prefer: {n2: 10}, meta: {priority: 0, allow-migrate: true}}
agents:
  - {agent: "ocf:heartbeat:Xen", stop: 3s}
steps:
  - {at: 10s, id: swap, move: {resource: large, to: n2}}
expect:
  eventually:
    - {id: swapped, that: "owner(large) == n2 and owner(lesser) == n1", after: swap, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(large) > 0"}
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
