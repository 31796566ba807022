# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-adaptive-detector-misses-a-steady-peer-sooner
summary: The links have lost nothing for a minute. The node that loses its power is left out in half a token.
tags: [crash]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  components: {liveness: adaptive}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 60s..61s, id: lost, power-off: n3}

expect:
  never:
    - {id: others-fenced, that: "fenced(n1) or fenced(n2)"}
  eventually:
    - {id: left-out, that: "members == [n1, n2]", after: lost, within: 550ms, hold: 10s}
  sometimes:
    - {id: failover, that: "running(app) and owner(app) != n3"}
