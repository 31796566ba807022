# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-disk-that-loses-synced-writes-breaks-agreement
summary: The disks confirm writes that are still in their caches, and the power fails. Two views get the same id. Do not use such disks.
tags: [disk, teaching]
seeds: 18..67
limit: 1m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}

steps:
  - at: 0s
    disk: {node: all, how: lose-sync}
  - when: members == all
    id: dark
    crash: {node: all, down-for: 1s}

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
  never:
    - {id: no-fencing, that: "fenced(any)"}
  eventually:
    - {id: back, that: "agreed(members) and members == all", after: dark, within: 50s}
  sometimes:
    - {id: all-dark, that: "down(all)", from: dark}
