# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-hung-file-server-causes-no-fence-loop
summary: A file server that all nodes mount hangs, and so do monitors and stops. Fencing ends as soon as most nodes are known to share the fault.
tags: [fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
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
    - {id: all-stay, that: "members == all", from: 2m}
  eventually:
    - {id: serves, that: "running(vip) and done(hung)", after: hung, within: 5m}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
  limits:
    - {metric: fencing_count, max: "<= 1"}
