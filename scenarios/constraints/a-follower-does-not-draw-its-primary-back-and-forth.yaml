# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The preference of the client reaches the storage through the clone, although the clone cannot run on that node.
ocf: 1
name: a-follower-does-not-draw-its-primary-back-and-forth
summary: A client prefers a node that its clone and their storage avoid. All three stay on the other node.
tags: [converges, placement]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: storage, agent: "ocf:heartbeat:Dummy", avoid: {n2: 1}}
    - {id: server, agent: "ocf:heartbeat:Dummy", avoid: {n2: 100}, clone: {}}
    - {id: client, agent: "ocf:heartbeat:Dummy", prefer: {n2: INFINITY}}
  constraints:
    - {colocation: server with storage}
    - {colocation: client with server}

steps:
  - {at: 20s, id: away, for: 5s, standby: n1}

expect:
  always:
    - {id: runs-once, that: "active(storage) <= 1"}
  eventually:
    - {id: rests, that: "stable and running(client)", within: 10s, hold: 5s}
    - {id: returns, that: "done(away) and stable and running(client)", after: away, within: 30s, hold: 10s}
  sometimes:
    - {id: is-down, that: "not running(client)", from: 20s}
