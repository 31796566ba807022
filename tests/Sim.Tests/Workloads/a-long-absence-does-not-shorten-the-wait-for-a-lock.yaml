ocf: 1
name: a-long-absence-does-not-shorten-the-wait-for-a-lock
summary: Without fencing, quorum passes from n1 and n2 through n2 to n3 alone within one lease. The clients of n3 wait until those of n1 have lost their locks.
tags: [workload]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  quorum:
    device: {host: arbiter, algorithm: lms}
  timing: {token: 5s, fast-detection: true}
  properties: {fencing-enabled: false}

workload:
  - {id: lockers, kind: dlm-locks, clients: 6, keys: 2, think: exp(2s), from: 45s, until: 80s}
  - {id: leaders, kind: state-holder, clients: 6, keys: 2, think: exp(10s), from: 45s, until: 80s}

steps:
  - {at: 10s, partition: [[n1, n2], [n3]]}
  - {at: 50s, id: turn, for: 40s, partition: [[n1], [n2, n3]]}
  - {at: 50s, for: 40s, fail-witness: {how: cut, from: n1}}
  - {when: quorate(n3), after: 100ms, id: last, kill: {node: n2, down-for: 30s}}

expect:
  never:
    - {id: two-winners, that: "quorate(n1) and members(n1) == n1"}
  eventually:
    - {id: alone, that: "members(n3) == n3 and quorate(n3)", after: last, within: 10s}
  sometimes:
    - {id: told, that: "ousted(n1) > 0"}
