# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-given-up-migration-is-probed-before-what-it-needs-stops
summary: A guest migrates as its storage is sent elsewhere. The storage stops only when the guest is known to be stopped on its target too.
tags: [migration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: storage, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}
    - {id: guest, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true}, prefer: {n1: 100}}
  constraints:
    - {order: "storage then guest"}

steps:
  - {at: 5s, move: {resource: guest, to: n2}}
  - {after: 0ms..200ms, id: away, move: {resource: storage, to: n1}}

expect:
  eventually:
    - {id: arrived, that: "owner(storage) == n1 and owner(guest) == n2 and stable", after: away, within: 5s, hold: 3s}
  always:
    - {id: once, that: "active(guest) <= 1"}
  sometimes:
    - {id: in-order, that: "owner(storage) == n3 and owner(guest) == n1"}
