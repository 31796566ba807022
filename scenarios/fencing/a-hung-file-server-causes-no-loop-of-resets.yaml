# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-hung-file-server-causes-no-loop-of-resets
summary: A file server hangs, and the watchdog of each node of a pair resets it once. The instances that still cannot stop are blocked.
tags: [fencing, watchdog]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter}
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 30s}
  resources:
    - {id: nfs, agent: "ocf:heartbeat:Filesystem", clone: {}}
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 10s, id: hung, for: 4m, fail-resource: {id: nfs, action: monitor, how: hang}}
  - {at: 10s, for: 4m, fail-resource: {id: nfs, action: stop, how: hang}}
  - {at: 10s, for: 4m, fail-resource: {id: nfs, action: start, how: hang}}

expect:
  always:
    - {id: calm, that: "members == all and running(vip)", from: 150s}
  eventually:
    - {id: serves, that: "running(vip) and done(hung)", after: hung, within: 5m}
  sometimes:
    - {id: reset, that: "not up(n1)", from: hung}
