# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-is-kept-out-gives-up-its-quorum
summary: A lossy node is left out and cannot be fenced. It is in contact with all members again, which do not take it in. It stops its resource.
tags: [gray]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n5: 100}}

steps:
  - {at: 0s, fail-device: {device: pdu, how: error}, for: 1m}
  - {at: 3s, flap: {from: n5, up: 400ms, down: 400ms}, for: 40s}
  - {at: 8s, id: break, link: {from: n2, to: n5, loss: 100%}, for: 1s}

expect:
  always:
    - {id: once, that: "active(db) <= 1"}
  eventually:
    - {id: given-up, that: "not quorate(n5) and active(db) == 0", after: break, within: 5s}
  sometimes:
    - {id: left-out, that: "members(n1) == [n1, n2, n3, n4]", from: break}
