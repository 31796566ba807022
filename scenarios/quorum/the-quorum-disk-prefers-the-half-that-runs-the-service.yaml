# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-quorum-disk-prefers-the-half-that-runs-the-service
summary: The link of a pair without priorities breaks. The lower node runs only an instance of a clone, so its peer gets the vote.
tags: [failover]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum:
    disk: {device: /dev/sda}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n2: 10}}
    - {id: ping, agent: "ocf:heartbeat:Dummy", clone: {}}

steps:
  - {at: 10s..11s, id: split, partition: [[n1], [n2]]}

expect:
  always:
    - {id: serves, that: "owner(vip) == n2", from: split}
  eventually:
    - {id: decided, that: "fenced(n1)", after: split, within: 10s}
  sometimes:
    - {id: alone, that: "members(n2) == n2 and quorate(n2)"}
