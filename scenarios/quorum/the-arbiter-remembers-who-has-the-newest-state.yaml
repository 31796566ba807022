# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-arbiter-remembers-who-has-the-newest-state
summary: One node goes on alone and dies, and the arbiter restarts. The other node lacks its writes, and gets no vote until it is back.
tags: [failover]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 2, keys: 2, rate: 2/s, from: 5s, until: 40s}

steps:
  - {at: 10s, power-off: n1}
  - {at: 10s, fail-witness: {how: crash-on-write}, for: 3s}
  - {at: 20s, id: second, power-off: n2}
  - {at: 21s, fail-witness: {how: down}, for: 1s}
  - {at: 21s, power-on: n1}
  - {at: 70s, id: back, power-on: n2}

expect:
  always:
    - {id: waits, that: "not quorate(n1)", from: second, until: back}
  eventually:
    - {id: runs, that: "members == all and running(vip)", after: back, within: 1m}
  sometimes:
    - {id: alone, that: "members(n1) == n1", from: second}
