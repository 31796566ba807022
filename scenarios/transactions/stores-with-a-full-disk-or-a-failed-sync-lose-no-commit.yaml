# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: stores-with-a-full-disk-or-a-failed-sync-lose-no-commit
summary: "Amid transactions the disk of n2 is full, and later a write or sync of n3 fails. Each node stops without an answer, and comes back with all that it had confirmed."
tags: [disk, workload]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}

workload:
  - {id: programs, kind: store-transactions, clients: 6, keys: 4, think: exp(200ms), from: 2s, until: 70s}

steps:
  - {at: 5s, id: full, disk: {node: n2, how: full}, for: 4s}
  - {at: 10s, power-on: n2}
  - {at: 35s, id: failing, disk: {node: n3, how: eio}, for: 4s}
  - {at: 40s, id: mended, power-on: n3}

expect:
  never:
    - {id: the-sound-node-is-fenced, that: "fenced(n1)"}
  eventually:
    - {id: full-stops, that: "down(n2)", after: full, within: 3s}
    - {id: failing-stops, that: "down(n3)", after: failing, within: 3s}
    - {id: nothing-is-left-prepared, that: "members == all and prepared(all) == 0", after: mended, within: 2m, hold: 10s}
  sometimes:
    - {id: a-branch-outlives-the-fault, that: "prepared(n2) > 0 and members == [n1, n3]"}
    - {id: goes-on, that: "commits(n2) > 0 and commits(n3) > 0", from: mended}
