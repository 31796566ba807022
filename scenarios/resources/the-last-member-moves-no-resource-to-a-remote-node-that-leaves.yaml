# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-last-member-moves-no-resource-to-a-remote-node-that-leaves
summary: The last member leaves. Its resource does not start on a remote node, which has to leave too.
tags: [no-needless-fencing, resources]
seeds: 60004803..60004852
limit: 20s

cluster:
  nodes: {n1: {}, x1: {remote: true}}
  fencing:
    - {id: dog, agent: fence_watchdog}
  resources:
    - {id: g1, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, id: gone, leave: n1}

expect:
  eventually:
    - {id: stopped, that: "active(g1) == 0", after: gone, within: 10s, hold: 5s}
  sometimes:
    - {id: ran, that: "active(g1) == 1"}
  always:
    - {id: runs-once, that: "active(g1) <= 1"}
