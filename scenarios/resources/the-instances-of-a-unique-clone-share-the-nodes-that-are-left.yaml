# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-instances-of-a-unique-clone-share-the-nodes-that-are-left
summary: Four instances that differ run on three nodes. When one node is lost, each of the others gets two.
tags: [clone, globally-unique]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - id: ip
      agent: "ocf:heartbeat:Dummy"
      clone: {globally-unique: true, clone-max: 4, clone-node-max: 2}
      prefer: {n1: 100, n2: 50}

steps:
  - {at: 10s, id: loss, power-off: n1}

expect:
  always:
    - {id: limit, that: "active_on(n1, ip) <= 2 and active_on(n2, ip) <= 2 and active(ip-0) <= 1"}
  eventually:
    - {id: preferred, that: "active_on(n1, ip) == 2 and active_on(n2, ip) == 2", within: 9s}
    - {id: shared, that: "active_on(n2, ip) == 2 and active_on(n3, ip) == 2", after: loss, within: 20s, hold: 10s}
  sometimes:
    - {id: taken-over, that: "takeover(ip)"}
