# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-gives-no-quorum-and-stops-without-one
summary: One member of three and a remote node are no majority. The remote node stops its resource, and starts it again later.
tags: [remote, quorum]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, edge: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}

steps:
  - {when: "owner(web) == edge and stable", id: loss, power-off: [n2, n3]}
  - {at: 40s, id: back, power-on: n2}

expect:
  always:
    - {id: spared, that: "not fenced(edge)"}
  eventually:
    - {id: stops, that: "active(web) == 0 and not quorate(n1) and up(edge)", after: loss, within: 15s, hold: 10s}
    - {id: returns, that: "owner(web) == edge", after: back, within: 1m, hold: 5s}
  sometimes:
    - {id: detached, that: "active(web) == 0 and done(loss) and not quorate(edge)"}
