# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-paused-node-carries-out-a-start-that-was-waiting
summary: A node is paused while a start is on its way there, and is fenced from its storage. It carries the start out as it resumes, when the prerequisite has stopped.
tags: [constraints, fencing]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: lun, agent: "sim:unfencing"}]
  resources:
    - {id: server, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: client, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}
  constraints:
    - {order: server then client}

steps:
  - {at: 3s, config: {disable: client}}
  - {at: 10s, id: pause, for: 10s, pause: n2}
  - {at: 10s, config: {enable: client}}
  - {at: 16s, config: {disable: server}}

expect:
  always:
    - {id: runs-once, that: "active(server) <= 1"}
  eventually:
    - {id: returns, that: "done(pause) and members == all and active(client) == 0", after: pause, within: 1m}
  sometimes:
    - {id: is-fenced, that: "fenced(n2)"}
