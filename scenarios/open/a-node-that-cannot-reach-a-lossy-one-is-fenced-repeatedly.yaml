# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: n1 prefers n3 to the lossy n2, so n3 is let in again and restarts. Meanwhile n1 lacks quorum and takes n2 back,
# and the restart of n3 becomes overdue. n3 gets no probation, because a link that is cut is not a degraded one.
ocf: 1
name: a-node-that-cannot-reach-a-lossy-one-is-fenced-repeatedly
summary: n3 cannot reach n2, whose other links are lossy. n1 alternates between the two, and has n3 cut off from the storage each time.
tags: [no-fence-loop, fencing, gray-failure]
seeds: 1..100
limit: 15m
outcome: fail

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
