# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-device-that-unfences-is-too-little-for-requires-fencing
summary: The first level turns out to leave the node its power, which is too little for vip. The second level fences.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: lun, agent: "sim:unfencing"}, {id: pdu, agent: "sim:power-switch"}]
  fencing-topology: {n3: [lun, pdu]}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}, meta: {requires: fencing}}

steps:
  - {at: 40s, id: lost, for: 30s, pause: n3}

expect:
  always:
    - {id: one-vip, that: "active(vip) <= 1"}
  eventually:
    - {id: moves, that: "running(vip) and owner(vip) != n3 and not powered(n3)", after: lost, within: 20s}
  sometimes:
    - {id: ran-there, that: "owner(vip) == n3"}
