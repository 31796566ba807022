# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: old-nodes-stand-down-after-a-recovery
summary: Two of three nodes are lost. They return after the recovery and stand down, then join empty and get votes.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

workload:
  - {id: leaders, kind: state-holder, clients: 3, keys: 1, think: exp(2s), until: 1m}

steps:
  - {when: stable and members == all, attribute: {node: n1, name: kept}}
  - {after: 2s, power-off: [n1, n2]}
  - {after: 5s, id: recover, recover: n3, for: 30s}
  - {when: owner(app) == n3, id: back, power-on: [n1, n2]}
  - {when: done(recover) and stable and members == all, reconfigure: {votes: [1, 0, 1]}}
  - {after: 10s, reconfigure: {votes: [1, 1, 1]}}
  - {after: 10s, id: last, power-off: n3}

expect:
  never:
    - {id: survivor-fenced, that: fenced(n3) and not done(last)}
    - {id: old-quorum, that: done(back) and not done(recover) and (quorate(n1) or quorate(n2))}
  eventually:
    - {id: serves, that: owner(app) == n3, after: recover, within: 30s}
    - {id: grown, that: fenced(n3) and owner(app) == n1, after: last, within: 30s}
  sometimes:
    - {id: returned, that: done(back) and not done(recover) and up(n1) and up(n2)}
