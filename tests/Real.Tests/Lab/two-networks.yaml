ocf: 1
name: two-networks
summary: Each network fails in turn, and the view stays.
limit: 1m

cluster:
  networks: [lan, backup]
  nodes: [n1, n2, n3]
  properties: {fencing-enabled: false}

steps:
  - {when: members == all and agreed(members), id: switch, fail-network: {network: lan}}
  - {when: "impaired(n1) == 2 and impaired(n2) == 2", id: healed, heal: all}
  - {when: done(healed), id: cable, fail-network: {network: backup, node: n3}}
  - {when: "done(cable) and impaired(n1) == 1 and impaired(n3) == 2", stop: {}}

expect:
  always:
    - {id: all-stay, that: "members == all", from: switch}
  sometimes:
    - {id: only-the-cable, that: "impaired(n1) == 1 and impaired(n3) == 2", from: cable}
