# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: the simulated operator makes each edit on the file of the scenario (EditedCluster), which lacks the recovery,
# and sends it with force and the newest revision as its base (ChangeClient.Send). The cluster does as it is told.
# A fix must have that operator edit the recovered file.
# Remedy: run `ocf cluster recover` again.
ocf: 1
name: a-forced-file-from-before-a-recovery-undoes-it
summary: An operator forces an edited cluster file from before a recovery. It gives the lost nodes their votes back, so the survivor loses its quorum and stops the service.
tags: [converges, reconfigure, recovery]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: {n1: {}, n2: {votes: 0}, n3: {}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, power-off: [n1, n2]}
  - {at: 10s, edit: property set batch-limit=3}
  - {at: 15s, id: recovery, recover: n3}
  - {at: 25s, power-on: [n1, n2]}
  - {when: "quorate(n3)", from: 50s, until: 51s, disk: {node: [n1, n2], how: replaced}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: recovered, that: "quorate(n3)", from: recovery}
