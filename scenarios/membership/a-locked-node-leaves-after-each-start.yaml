# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-locked-node-leaves-after-each-start
summary: An operator locks the coordinator. It leaves, and again when it is started. After the unlock its own outdated copy of the lock does not count.
tags: [operator]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, id: locked, lock-node: n1, for: 15s}
  - {at: 12s, id: started, restart: n1}
  - {at: 23s, id: unlocked, restart: n1}

expect:
  never:
    - {id: fenced, that: "fenced(any)"}
  eventually:
    - {id: leaves, that: "not up(n1) and running(app)", after: locked, within: 4s}
    - {id: leaves-again, that: "done(started) and not up(n1)", after: started, within: 7s}
    - {id: stays, that: "members == all and owner(app) == n1", after: unlocked, within: 10s, hold: 5s}
  sometimes:
    - {id: rests, that: "standby(n1) and up(n1)", from: started}
