# The scenario that `ocf demo` plays: a cable is pulled, and the address moves without ever being in two places.
ocf: 1
name: demo
summary: Three nodes share an address; the node that has it loses its cable, is fenced, comes back and joins again.
seeds: 1
limit: 2m

cluster:
  nodes: [alice, bob, carol]
  timing: {token: 1s, consensus: 1200ms}
  properties: {fencing-enabled: true, no-quorum-policy: stop}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: [alice, bob, carol], off-takes: 1s..2s}
  resources:
    - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 192.0.2.10}, monitor: 10s, prefer: {alice: 100}}

steps:
  - when: active(vip) == 1
    after: 5s
    id: pulled
    partition: [[alice], [bob, carol]]
  - when: fenced(alice) and active(vip) == 1
    after: 4s
    id: plugged
    heal: all
  - after: 1s
    power-on: alice
  - when: members == [alice, bob, carol] and stable
    after: 4s
    stop: {}

expect:
  always:
    - {id: one-address, that: "active(vip) <= 1"}
    - {id: fence-first, that: "takeover(vip) implies fenced(previous_owner(vip))"}
  eventually:
    - {id: failover, that: "active(vip) == 1 and fenced(alice)", after: pulled, within: 15s}
    - {id: rejoin, that: "members == [alice, bob, carol]", after: plugged, within: 60s}
