# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: n3 crashes before it applies the removal of n2, and has quorum with n2 once both are back. It may apply the
# removal only when n2 is off, and n1 keeps both out until then. Below level 5 only the command tells a removed node with
# quorum to leave (RemovalGuard.ReportRemoved), and a later edit has ended that command. At level 5 n2 stands down.
# Remedy: stop Ocf on n2.
ocf: 1
name: below-level-5-a-removed-node-that-returns-keeps-a-member-out
summary: Below protocol level 5 a removed node returns, and has quorum with one that missed the removal. The member that has applied it stays out.
tags: [converges, reconfigure]
seeds: 1..50
limit: 6m
protocol-levels: {from: 4}
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  properties: {startup-fencing: false}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, restart: {node: n2, down-for: 5s, join-timeout: 1ms}}
  - {at: 5s, reconfigure: {without: [n2]}}
  - {when: "change(n1) > change(n3)", crash: {node: n3, down-for: 1s, boots-in: 8s}}
  - {after: 0s, edit: "resource update app port=2"}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: files-differ, that: "up(n3) and change(n3) < change(n1)", from: 10s}
