# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-end-of-a-cut-that-stays-need-not-know-why
summary: The coordinator is cut from a member, and then misses another one for a moment. The first member cannot hear that, and still keeps its quorum.
seeds: 1..50
limit: 1m

cluster:
  nodes: {count: 5}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 10s, id: cut, drop: {from: [n1, n2], to: [n1, n2]}, for: 20s}
  - {at: 10.2s, drop: {from: n3, to: n1}, for: 1.3s}

expect:
  always:
    - {id: keeps-quorum, that: "quorate(n2)", from: cut}
  eventually:
    - {id: coordinator-left-out, that: "fenced(n1)", after: cut, within: 10s}
  sometimes:
    - {id: others-go-on, that: "fenced(n1) and quorate(n3)"}
