# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failed-network-is-reported-and-disturbs-no-member
summary: One network fails for all nodes, and later the other one for n1. The view stays, and both ends name each bad link.
tags: [network]
seeds: 1..50
limit: 2m

cluster:
  networks: [lan, backup]
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 10s, id: switch, fail-network: {network: lan}, for: 15s}
  - {at: 35s, id: cable, fail-network: {network: backup, node: n1, loss: 60%}, for: 15s}

expect:
  always:
    - {id: all-stay, that: "members == all and agreed(members)", from: 5s}
  eventually:
    - {id: reported, that: "impaired(n1) == 2 and impaired(n2) == 2", after: switch, within: 2s, hold: 10s}
    - {id: mended, that: "done(cable) and impaired(n1) == 0", after: cable, within: 20s, hold: 5s}
  sometimes:
    - {id: only-the-cable, that: "impaired(n1) == 2 and impaired(n2) == 1", from: 35s}
  limits:
    - {metric: shared_view_count, max: "<= 1"}
