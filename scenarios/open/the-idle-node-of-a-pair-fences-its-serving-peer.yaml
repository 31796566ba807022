# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: a node without a carrier still has quorum by `two-node`, and reaches the PDU by another network. Nothing makes
# it wait longer than its healthy peer, so the configured delay decides the race.
# Remedy: put `fence_heuristics_ping` into the fencing level, so that a node without a network fences nobody.
ocf: 1
name: the-idle-node-of-a-pair-fences-its-serving-peer
summary: The cable of the idle node of a pair is pulled. That node switches off the one that serves, and runs the service where no client reaches it.
tags: [no-needless-fencing, fencing]
seeds: 1..50
limit: 15m
outcome: fail

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: fence_apc_snmp, action: reboot, delay: {n2: 10s}}
  resources:
    - {id: vip, agent: "ocf:heartbeat:IPaddr2", prefer: {n2: 100}}

steps:
  - {at: 30s, id: pulled, unplug: n1}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: spared, that: "powered(n2)"}
  recovers:
    - {id: served, that: "served(vip)", after: pulled, within: 1m}
  sometimes:
    - {id: serves, that: "owner(vip) == n2", until: pulled}
