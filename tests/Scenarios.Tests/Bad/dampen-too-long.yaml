ocf: 1
name: dampen-too-long
summary: A scenario with one mistake.
cluster:
  nodes: [alice, bob, carol]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
steps:
  - {at: 5s, attribute: {node: alice, name: pingd, value: "0", dampen: 2h}}
expect:
  sometimes:
    - {id: together, that: "members == all"}
