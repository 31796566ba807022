# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: a pill ends every incarnation up to its number, and is never taken back. On an empty store that number comes
# from the clock, and no peer remembers a higher one. So a clock that has gone back keeps the node below the old pill.
# A fix must start the next incarnation above a pill that was found, without sparing the boot that it may concern.
# Remedy: correct the clock, or erase the shared disk while all nodes are stopped.
ocf: 1
name: an-old-pill-resets-a-node-of-a-reinstalled-cluster
summary: All nodes are reinstalled, and the shared disk keeps a poison pill of the former cluster. It resets a healthy node whose clock has gone back again and again.
tags: [no-fence-loop, fencing, watchdog]
seeds: 1..50
limit: 10m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 24s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 20s, unplug: n3, for: 20s}
  - {at: 70s, clock-jump: {node: n3, by: -400s}}
  - {at: 80s, id: anew, disk: {node: all, how: replaced, takes: 10s}}
  - {at: 240s, power-on: all}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: reset, that: "down(n3)", from: 91s}
