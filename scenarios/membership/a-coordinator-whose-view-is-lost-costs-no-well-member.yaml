# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-coordinator-whose-view-is-lost-costs-no-well-member
summary: Large packets of the coordinator are lost, and so is its new view. Then a member stands still. The well members keep their quorum.
tags: [gray]
seeds: 1..50
limit: 1m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, n4: {}, n5: {}, n6: {number: 42}}
  timing: {token: 100ms, consensus: 1s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 1s, power-off: n5}
  - {at: 3s, power-on: n5}
  - {at: 10s, id: small, link: {from: n1, drop-larger: 350B}, for: 10s}
  - {at: 13s, suspend: n6, for: 10s}

expect:
  always:
    - {id: well-nodes-stay, that: "quorate(n2) and quorate(n3) and quorate(n4)", from: 3s}
  eventually:
    - {id: calm, that: "done(small) and fenced(n6) and member(n2)", after: small, within: 20s}
  sometimes:
    - {id: stuck, that: "members(n1) != members(n2)", from: 13s}
