ocf: 1
name: unplug
summary: The cable of a machine is pulled, and its kernel tells the node.
limit: 1m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, delay: {n1: 50s, n2: 50s, n3: 50s}}

steps:
  - {when: members == all, unplug: n3}
  - {when: "members(n3) == [n3]", after: 1s, id: back, heal: all}
  - {when: done(back) and members == all and agreed(members), stop: {}}

expect:
  sometimes:
    - {id: together, that: "members == all", from: back}
