# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-status-of-a-storage-device-confirms-a-cut-that-erred
summary: Two storage devices fence one node of a pair, and each reports an error. Their status confirms the fencing, so the survivor may start alone after a reboot.
tags: [fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: export, agent: "sim:storage", off-takes: 1s}
    - {id: san, agent: "sim:storage", off-takes: 1s}
  fencing-topology: {all: [[export, san]]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 4s, fail-device: {device: export, how: partial, count: 1}}
  - {at: 4s, fail-device: {device: san, how: partial, count: 1}}
  - {at: 5s, for: 90s, pause: n1}
  - {at: 40s, id: reboot, crash: {node: n2, down-for: 1s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: alone, that: "quorate(n2) and owner(app) == n2", after: reboot, within: 40s}
  sometimes:
    - {id: confirmed, that: "fenced(n1)"}
