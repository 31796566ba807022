# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: an empty store does not say since when the machine runs, so the daemon obeys any pill in its slot, even one that
# a reset has carried out (SharedPoisonPill.OnStarted). It joins before its watchdog fires, and so is lost and fenced anew.
# A fix must tell a new boot from a daemon that was restarted on an empty store.
# Remedy: none is needed. The store knows the next boot, and the node stays.
ocf: 1
name: an-old-pill-resets-a-node-with-a-new-disk
summary: A node that was reset by its poison pill returns with an empty data directory. The same pill resets it again after it has joined, and it is fenced a third time.
tags: [no-fence-loop, fencing, watchdog]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
    - {id: pill, agent: fence_poison_pill, timeout: 20s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, fail-device: {device: pdu}, for: 15s}
  - {at: 10s, disk: {node: n2, how: replaced, takes: 6s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: rejoins, that: "member(n2)", from: 16s}
