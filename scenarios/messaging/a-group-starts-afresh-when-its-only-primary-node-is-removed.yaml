# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-group-starts-afresh-when-its-only-primary-node-is-removed
summary: One node of a pair forms the first primary of a process group alone, and is then removed from the cluster. The other node forms a first primary again.
tags: [groups, reconfigure]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]

workload:
  - {id: members, kind: quorum-members, clients: 4, keys: 16, think: exp(1s), from: 1s, until: 40s}

steps:
  - {at: 8s, id: removal, remove-node: n1}

expect:
  always:
    - {id: nobody-is-fenced, that: "not fenced(n2)"}
  eventually:
    - {id: goes-on, that: "done(removal) and quorate(n2)", after: removal, within: 2m}
  sometimes:
    - {id: is-alone, that: "not member(n1)", from: 8s}
