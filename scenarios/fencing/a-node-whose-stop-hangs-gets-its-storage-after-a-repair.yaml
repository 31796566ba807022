# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A resource that does not stop could write again if its node were unfenced. The simulated operator steps in
# after the scenario, and L1 then demands that both resources run.
ocf: 1
name: a-node-whose-stop-hangs-gets-its-storage-after-a-repair
summary: The agent of the only active node of a pair hangs. The node stays fenced from its storage until an operator follows the advice of the status.
tags: [fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: lun, agent: fence_scsi}
  resources:
    - {id: disk, agent: "ocf:heartbeat:Dummy"}
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, standby: n1}
  - {at: 20s, fail-resource: {id: app, node: n2, action: monitor, how: hang}}
  - {at: 20s, fail-resource: {id: app, node: n2, action: stop, how: hang}}

expect:
  always:
    - {id: runs-once, that: "active(disk) <= 1"}
  eventually:
    - {id: starts, that: "running(disk)", within: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n2)"}
