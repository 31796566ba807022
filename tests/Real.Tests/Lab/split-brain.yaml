ocf: 1
name: split-brain
summary: The only link of two nodes is cut; one of them must win the race although the power switch fails once.
limit: 4m

cluster:
  nodes: [alice, bob]
  quorum: {two-node: true, wait-for-all: true}
  timing: {token: 1s, consensus: 1200ms}
  properties: {fencing-enabled: true, no-quorum-policy: stop, fencing-timeout: 20s}
  fencing:
    - id: pdu
      agent: sim:power-switch
      targets: [alice, bob]
      off-takes: 500ms..1s
      delay: {alice: 0s, bob: 3s}
  resources:
    - id: web
      group:
        - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 192.0.2.10}}
        - {id: httpd, agent: "ocf:heartbeat:apache", monitor: 10s}
      prefer: {alice: 100}

steps:
  - when: members == all and running(httpd) and stable
    after: 1s
    id: cut
    partition: [[alice], [bob]]
  - after: 0s
    fail-device: {device: pdu, how: error, count: 1}
  # A node with power no longer counts as fenced, so the takeover must be over.
  - when: fenced(any) and running(vip)
    after: 2s
    id: mend
    heal: all
  - after: 1s
    power-on: any

expect:
  always:
    - {id: no-split-brain, that: "active(vip) <= 1"}
    - {id: fence-first, that: "takeover(vip) implies fenced(previous_owner(vip))"}
  never:
    - {id: no-mutual-kill, that: "down(alice) and down(bob)"}
  eventually:
    - {id: one-fenced, that: "fenced(any)", after: cut, within: 2m}
    - {id: failover, that: "active(vip) == 1", after: cut, within: 2m}
    - {id: rejoin, that: "members == [alice, bob] and agreed(members)", after: mend, within: 2m}
