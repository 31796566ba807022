# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-confirmation-ends-the-wait-of-a-pair
summary: n1 works alone and is lost. n2 goes on after a confirmation, with greater tokens, and n1 follows its state.
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

workload:
  - {id: leaders, kind: state-holder, clients: 3, keys: 1, think: exp(2s), until: 1m}

steps:
  - {when: stable and members == all, attribute: {node: n1, name: kept}}
  - {after: 2s, power-off: n2}
  - {when: fenced(n2) and stable, attribute: {node: n1, name: lost}}
  - {after: 4s, power-off: n1}
  - {after: 1s, id: alone, power-on: n2}
  - {after: 16s, id: confirm, fence-confirm: {node: n1, without-quorum: true}}
  - {when: done(confirm) and running(app), id: back, power-on: n1}
  - {when: done(back) and stable and members == all, id: move, standby: n2}

expect:
  never:
    - {id: waits, that: done(alone) and not done(confirm) and quorate(n2)}
  eventually:
    - {id: serves, that: owner(app) == n2, after: confirm, within: 30s}
    - {id: commits, that: owner(app) == n1, after: move, within: 30s}
  sometimes:
    - {id: reached, that: done(confirm) and quorate(n2) and not up(n1)}
