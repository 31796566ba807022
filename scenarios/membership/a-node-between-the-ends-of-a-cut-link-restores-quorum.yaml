# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-between-the-ends-of-a-cut-link-restores-quorum
summary: The link between two of three nodes stays cut, and the third restarts. It forms a majority with one of the two.
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", action: reboot}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 15s, drop: {from: n1, to: n3, both-ways: true}}
  - {at: 42s, id: restart, for: 10s, leave: n2}

expect:
  eventually:
    - {id: serves, that: "done(restart) and quorate(n2) and running(app)", after: restart, within: 40s}
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  sometimes:
    - {id: ran, that: "running(app)"}
