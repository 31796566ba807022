# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-with-a-slow-disk-keeps-up-with-the-log
summary: Each sync of one member takes half a second while clients write. It gets larger messages, so it does not fall further and further behind.
tags: [state]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}

workload:
  - {id: registers, kind: state-register, clients: 60, keys: 60, rate: 100/s, from: 3s, until: 30s, timeout: 1s}

steps:
  - {at: 2s, id: slow, disk: {node: n3, how: slow, takes: 500ms}}

expect:
  never:
    - {id: no-fencing, that: "fenced(any)"}
  eventually:
    - {id: keeps-up, that: "revision(n3) > 500", after: slow, within: 30s}
  sometimes:
    - {id: busy, that: "revision(n1) > 500"}
