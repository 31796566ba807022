ocf: 1
name: keys-not-supported-yet
summary: A scenario with one mistake.
seeds: 1..3
limit: 2m
cluster:
  dlm: {lockspaces: [a]}
  quorum: {allow-downscale: true}
  nodes: [alice, bob, carol]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", with: db, start-after: {}}
steps:
  - at: 30s
    id: cut
    partition: [[alice], [bob, carol]]
  - after: 10s
    heal: all
version: 1
expect:
  always:
    - {id: once, that: "active(vip) <= 1"}
  eventually:
    - {id: failover, that: "running(vip)", after: cut, within: 30s}
