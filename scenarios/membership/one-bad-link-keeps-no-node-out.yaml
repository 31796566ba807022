# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: one-bad-link-keeps-no-node-out
summary: A member loses half of the packets of another one, and then all. The node that is left out for this joins again when the link has healed.
tags: [gray]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 3s, flap: {from: n3, to: n2, up: 400ms, down: 400ms}, for: 4s}
  - {at: 7s, id: loss, link: {from: n3, to: n2, loss: 100%}, for: 3300ms}

expect:
  never:
    - {id: fencing, that: "fenced(any)"}
  eventually:
    - {id: back, that: "done(loss) and members == [n1, n2, n3]", after: loss, within: 8s, hold: 3s}
  sometimes:
    - {id: left-out, that: "members == [n1, n2]", from: loss}
