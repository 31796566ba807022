# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-view-without-the-votes-does-not-end-wait-for-all
summary: n5 restarts while n2 is known to be off and n4 is on a new disk, without a vote. They cannot tell whether n2 has worked since, so n5 waits for all three.
tags: [wait-for-all, disk]
seeds: 577..626
limit: 1m

cluster:
  nodes: [n2, n4, n5]
  quorum: {wait-for-all: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}

steps:
  - {at: 1s, for: 2s, partition: [[n4, n5], [n2]]}
  - {at: 5s, disk: {node: n4, how: replaced}}
  - {at: 5s, power-on: n2}
  - {at: 5s, crash: {node: n5, down-for: 1ms, boots-in: 1ms}}
  - {at: 10s, id: alone, kill: {node: n4, down-for: 20s}}

expect:
  never:
    - {id: alone-without-quorum, that: "quorate(n5)", from: 6s, until: 29s}
  eventually:
    - {id: quorum-again, that: "quorate(n2) and quorate(n5)", after: alone, within: 25s}
  sometimes:
    - {id: n4-has-no-vote, that: "member(n4) and not quorate(n4)", from: 5s}
