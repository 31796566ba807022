# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-half-fenced-node-of-a-pair-is-not-cut-off-again-and-again
summary: The switch of a level with reservations does not answer, and a pair with an arbiter splits. The loser loses its storage once, and not in each retry.
tags: [fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: arbiter}}
  fencing:
    - {id: lun, agent: fence_scsi}
    - {id: port, agent: fence_ifmib, resources: [vip]}
  fencing-topology: {all: [[lun, port]]}
  resources:
    - {id: vip, agent: "ocf:heartbeat:IPaddr2", prefer: {n1: 100}}

steps:
  - {at: 15s, for: 5m, fail-device: {device: port, how: hang}}
  - {at: 20s, id: split, for: 5m, partition: [[n2], [n1]]}

expect:
  no-exemptions: [no-fence-loop]
  always:
    - {id: runs-once, that: "active(vip) <= 1"}
  recovers:
    - {id: served, that: "served(vip)", after: split, within: 7m}
  sometimes:
    - {id: asked, that: "fence_attempts(n1) > 0 or fence_attempts(n2) > 0"}
