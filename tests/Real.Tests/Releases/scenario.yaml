# As release 9af51cc4 has it.
ocf: 1
name: two-node-split-brain
summary: The only link is cut; one node must win the fencing race even when the power switch fails once.
tags: [two-node, fencing, smoke]
seeds: 1..200                       # 200 runs; `ocf sim run FILE --seed 42` repeats one
limit: 5m                           # virtual time, not wall time

cluster:
  nodes: [alice, bob]
  quorum: {two-node: true, wait-for-all: true}
  timing: {token: 1s, consensus: 1200ms}
  properties: {fencing-enabled: true, no-quorum-policy: stop, fencing-timeout: 20s}
  fencing:
    - id: pdu
      agent: sim:power-switch       # any fence_* agent name on real nodes
      targets: [alice, bob]
      off-takes: 2s..4s
      delay: {alice: 0s, bob: 3s}   # alice wins ties (pcmk_delay_base)
  resources:
    - id: web
      group:
        - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 192.0.2.10}}
        - {id: httpd, agent: "ocf:heartbeat:apache", monitor: 10s}
      prefer: {alice: 100}

network:
  default: {latency: 200us..1ms}

steps:
  - at: 30s
    id: cut
    partition: [[alice], [bob]]
  - at: 30s
    fail-device: {device: pdu, how: error, count: 1}   # first `off` answers with an error
  - when: fenced(bob) or fenced(alice)
    after: 20s
    id: mend
    heal: all
  - after: 5s                       # counted from the step before
    power-on: any

expect:
  always:
    - {id: no-split-brain, that: "active(vip) <= 1"}
    - {id: fence-first, that: "takeover(vip) implies fenced(previous_owner(vip))"}
  never:
    - {id: no-mutual-kill, that: "down(alice) and down(bob)"}
  eventually:
    - {id: failover, that: "active(vip) == 1", after: cut, within: 30s}
    - {id: rejoin, that: "members == [alice, bob] and agreed(members)", after: mend, within: 60s}
  sometimes:                        # must hold in at least one seed, else the scenario tests nothing
    - {id: retry-seen, that: "fence_attempts(bob) >= 2"}
  limits:
    - {metric: failover_seconds, p50: "< 12s", p99: "< 30s"}
