# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The invariants are named, so that the exemption lying-disk does not apply.
ocf: 1
name: the-snapshot-of-a-replaced-disk-continues-no-primary
summary: A node joins on a new disk, and then goes back to a snapshot of its old one while its peer restarts. The peer has stored that it met the new disk, so no group repeats the number of a primary.
tags: [workload]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  timing: {token: 5s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 3s}}

workload:
  - {id: members, kind: quorum-members, clients: 24, keys: 12, until: 30s}

steps:
  - {at: 4s, disk: {node: n1, how: snapshot}}
  - {at: 7s, disk: {node: n1, how: replaced, takes: 1s}}
  - {at: 7s, kill: {node: n2, down-for: 1s}}
  - {at: 15s, kill: {node: n2, down-for: 1s}}
  - {at: 15s, id: rolled-back, disk: {node: n1, how: rolled-back, takes: 1s}}

expect:
  invariants:
    - no-split-brain
    - fence-before-takeover
    - single-dc
    - group-quorum
    - view-agreement
    - group-order
    - state-agreement
    - atomic-transactions
    - lock-exclusion
    - event-order
    - vote-agreement
    - barrier-agreement
    - queue-delivery
    - at-most-once
    - no-lost-write
    - no-forbidden-start
    - converges
    - no-needless-fencing
    - operators-answered
    - group-quorum-told
    - no-needless-demotion
    - no-fence-loop
    - one-site
    - constraints-hold
    - site-fails-over
    - no-false-ok
    - true-dry-run
    - true-conditions
  always:
    - {id: the-peer-stays, that: "up(n2)", from: 20s}
  eventually:
    - {id: back, that: "quorate(n1)", after: rolled-back, within: 30s, hold: 10s}
  sometimes:
    - {id: away, that: "not up(n1)"}
