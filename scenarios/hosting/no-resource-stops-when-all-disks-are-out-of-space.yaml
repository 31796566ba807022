# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: no-resource-stops-when-all-disks-are-out-of-space
summary: The same logs fill the disks of both nodes, and are deleted, a second apart. The stores live on their reserves, so the service goes on.
tags: [disk]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 20s, id: full, disk: {node: n1, how: no-space}}
  - {at: 21s, disk: {node: n2, how: no-space}}
  - {at: 40s, disk: {node: n2, how: ok}}
  - {at: 41s, disk: {node: n1, how: ok}}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
  eventually:
    - {id: stays, that: "owner(app) == n1 and members == all", after: full, within: 1s, hold: 30s}
  sometimes:
    - {id: reported, that: "attributes(n1) > 0", from: full}
