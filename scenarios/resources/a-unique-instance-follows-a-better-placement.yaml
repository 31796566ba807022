# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-unique-instance-follows-a-better-placement
summary: Only the search for a better placement finds a node for base. The instances of a unique clone that wait for base must then start, and so must what waits for them.
tags: [resources]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: rival, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: base, agent: "ocf:heartbeat:Dummy", avoid: {n2: 100}}
    - {id: u, agent: "ocf:heartbeat:Dummy", clone: {globally-unique: true, clone-max: 4, clone-node-max: 2}}
    - {id: user, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {colocation: "base with rival", score: "-INFINITY"}
    - {order: "base then u"}
    - {order: "u then user"}

steps:
  - {at: 20s, id: death, fail-resource: {id: user, how: die}}

expect:
  always:
    - {id: stays, that: "running(u-0) and running(u-3) and running(base)", from: 5s}
  eventually:
    - {id: all-run, that: "running(user) and running(rival)", within: 5s, hold: 10s}
  sometimes:
    - {id: gives-way, that: "owner(rival) == n2"}
