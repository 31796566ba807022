# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-without-quorum-prefers-the-peer-with-good-links
summary: n3 cannot reach n2, whose other links are lossy. n1 stays with n3 when that restarts, so n3 is not fenced again and again.
tags: [no-fence-loop, fencing, gray-failure]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: lun, agent: fence_scsi, targets: all}
  resources:
    - {id: fs, agent: "ocf:heartbeat:Filesystem", meta: {resource-stickiness: 100}}

steps:
  - {at: 15s, for: 73s, drop: {from: n2, to: n3, both-ways: true}}
  - {at: 20.3s, for: 68s, link: {from: n2, both-ways: true, loss: 35%}}

expect:
  always:
    - {id: runs-once, that: "active(fs) <= 1"}
  eventually:
    - {id: starts, that: "running(fs)", within: 14s}
  sometimes:
    - {id: fenced, that: "fenced(n3)"}
