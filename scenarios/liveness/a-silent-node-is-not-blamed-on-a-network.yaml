# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-silent-node-is-not-blamed-on-a-network
summary: Nodes crash, stand still and are cut off on both networks at once. No node calls one of the networks impaired.
tags: [network, chaos]
seeds: 1..50
limit: 10m

cluster:
  networks: [lan, backup]
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 10s, id: swarm, for: 30s, chaos: {mean-gap: 3s, mix: [kill, fast-reboot, pause, drop, flap]}}

expect:
  never:
    - {id: false-alarm, that: "impaired(n1) > 0 or impaired(n2) > 0 or impaired(n3) > 0"}
  eventually:
    - {id: together, that: "done(swarm) and members == all", after: swarm, within: 3m}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
