# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restart-powers-on-a-node-that-is-fenced-while-it-boots
summary: No member knows that n2 is off, so it is fenced after dc-deadtime, just as a rolling restart powers it on.
seeds: 1..50
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 200ms..400ms}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 20s, power-off: all}
  - {after: 1s, power-on: [n1, n3]}
  - {when: quorate(n1), after: 19s, id: update, rolling: {order: [n2, n3], each: [{restart: $node}]}}

expect:
  never:
    - {id: only-the-absent-node, that: fenced(n1) or fenced(n3)}
  eventually:
    - {id: back, that: "done(update) and members == all", after: update, within: 2m}
  sometimes:
    - {id: fenced-while-booting, that: fenced(n2), from: update}
