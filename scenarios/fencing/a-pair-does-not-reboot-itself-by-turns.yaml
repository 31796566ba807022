# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-does-not-reboot-itself-by-turns
summary: A file server hangs, and each node of a pair reboots the other, which forgets what it has seen. The third fencing leaves its node off.
tags: [fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter}
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot}
  resources:
    - {id: nfs, agent: "ocf:heartbeat:Filesystem", clone: {}}
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 10s, id: hung, for: 4m, fail-resource: {id: nfs, action: monitor, how: hang}}
  - {at: 10s, for: 4m, fail-resource: {id: nfs, action: stop, how: hang}}
  - {at: 10s, for: 4m, fail-resource: {id: nfs, action: start, how: hang}}

expect:
  always:
    - {id: calm, that: "running(vip)", from: 3m}
  eventually:
    - {id: serves, that: "running(vip) and done(hung)", after: hung, within: 5m}
  sometimes:
    - {id: left-off, that: "not powered(n1) or not powered(n2)", from: 4m}
  limits:
    - {metric: fencing_count, max: "<= 3"}
