# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-slow-link-gets-no-routine-probes
summary: A full packet would take these links a token. Their round trips show that, so none is sent without need.
tags: [gray, mtu]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms}

steps:
  - {at: 3s, id: slow, link: {bandwidth: 15kbit}, for: 45s}

expect:
  never:
    - {id: fenced, that: "fenced(any)"}
  eventually:
    - {id: goes-on, that: "done(slow) and quorate(n2)", after: slow, within: 50s}
  sometimes:
    - {id: together, that: "done(slow) and members == all"}
