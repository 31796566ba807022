ocf: 1
name: alias
summary: A scenario with one mistake.
seeds: 1..3
limit: 2m
cluster:
  nodes: &nodes [alice, bob, carol]
  name: *node
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy"}
steps:
  - at: 30s
    id: cut
    partition: [[alice], [bob, carol]]
  - after: 10s
    heal: all
expect:
  always:
    - {id: once, that: "active(vip) <= 1"}
  eventually:
    - {id: failover, that: "running(vip)", after: cut, within: 30s}
