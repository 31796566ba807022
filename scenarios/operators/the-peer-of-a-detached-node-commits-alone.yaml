# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-peer-of-a-detached-node-commits-alone
summary: One node of a pair with a poison pill detaches from an unmanaged service. It is not reset, and its peer commits a ticket without it.
tags: [operator]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2]
  fencing: [{id: pill, agent: fence_poison_pill, timeout: 30s, delay: {n2: 10s}, params: {disk: /dev/shared}}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 10}}
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n2: 10}}
  quorum: {two-node: true}
  constraints:
    - {ticket: "web needs site", loss-policy: stop}

steps:
  - {at: 10s, id: hands-off, unmanage: app}
  - {at: 15s, id: upgrade, restart: {node: n1, down-for: 60s}}
  - {at: 25s, grant: {ticket: site}}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
    - {id: left-alone, that: "owner(app) == n1", from: hands-off}
  sometimes:
    - {id: committed, that: "not up(n1) and running(web)"}
  eventually:
    - {id: back, that: done(upgrade), after: upgrade, within: 80s, hold: 10s}
