# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: programs-of-all-kinds-outlive-a-cut-and-a-crash
summary: Programs use groups, registers, elections, events, votes, barriers and queues, while one node is cut off and another loses power. It runs on real nodes too.
tags: [workload]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, action: reboot, off-takes: 1s..2s}

workload:
  - {id: members, kind: group-member, clients: 8, keys: 2, think: exp(400ms), until: 22s}
  - {id: registers, kind: state-register, clients: 4, keys: 3, rate: 10/s, until: 22s}
  - {id: leaders, kind: state-holder, clients: 3, keys: 1, think: exp(300ms), until: 22s}
  - {id: leases, kind: leases, clients: 2, keys: 1, think: exp(300ms), until: 22s}
  - {id: events, kind: events, clients: 6, keys: 2, think: exp(400ms), until: 22s}
  - {id: voters, kind: voters, clients: 10, keys: 4, think: exp(400ms), until: 22s}
  - {id: parties, kind: barrier-parties, clients: 6, keys: 2, think: exp(400ms), until: 22s}
  - {id: workers, kind: queues, clients: 6, keys: 1, think: exp(400ms), until: 22s}

steps:
  - {when: members == all, after: 3s, id: cut, for: 3s, partition: [[n1], [n2, n3]]}
  - {when: done(cut) and members == all, after: 3s, id: crash, crash: {node: n2, down-for: 3s}}

expect:
  history:
    - {id: no-write-lost, workload: registers, check: linearizable, per: key}
  always:
    - {id: n3-stays, that: "not fenced(n3)"}
  eventually:
    - {id: back, that: "done(crash) and members == all", after: crash, within: 1m}
  sometimes:
    - {id: members-meet, that: "group_members(n3) > 5"}
    - {id: much-was-agreed, that: "revision(n3) > 300"}
