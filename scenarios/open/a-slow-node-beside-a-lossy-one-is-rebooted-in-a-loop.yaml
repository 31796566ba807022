# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: n3 boots and takes part in a change of the view, but never becomes a member, and the lossy link keeps replacing the
# views of the others. They fence each new incarnation. RebootLimit starts its window only when a node returns to a view with
# quorum, so it never leaves n3 off.
# Remedy: switch n3 off, or repair either fault.
ocf: 1
name: a-slow-node-beside-a-lossy-one-is-rebooted-in-a-loop
summary: One of three nodes has a slow processor, and the links of another lose packets. The slow one is rebooted again and again.
tags: [no-fence-loop, fencing, gray-failure]
seeds: 1..50
limit: 8m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, for: 4m, slow: {node: n3, takes: 100ms..400ms}}
  - {when: "not member(n3)", from: 15s, for: 4m, link: {from: n1, both-ways: true, loss: 35%}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n3)"}
