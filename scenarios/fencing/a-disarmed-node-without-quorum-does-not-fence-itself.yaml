# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-disarmed-node-without-quorum-does-not-fence-itself
summary: With the policy to fence, nodes without quorum switch themselves off. While fencing is disarmed they stay on, and keep their service.
tags: [fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: fence}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, for: 70s, edit: "property set fencing-disarmed=true"}
  - {at: 15s, id: work, for: 50s, unplug: all}
  - {at: 90s, id: lost, unplug: n1}

expect:
  always:
    - {id: undisturbed, that: "owner(web) == n1 and up(n2)", from: work, until: lost}
  eventually:
    - {id: armed-again, that: "running(web) and owner(web) != n1", after: lost, within: 60s, hold: 5s}
  sometimes:
    - {id: apart, that: "members != all", from: work, until: lost}
