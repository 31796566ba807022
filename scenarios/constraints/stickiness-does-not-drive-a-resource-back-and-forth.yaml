# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# On n1, the stickiness of the storage makes up for the clone's dislike of n1. Only then does the client's preference
# for n3 count. On n3 it no longer counts, so the storage would go back.
ocf: 1
name: stickiness-does-not-drive-a-resource-back-and-forth
summary: The scores of three colocated resources favour another node wherever the first one runs. It comes to rest all the same.
tags: [converges, placement]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: storage, agent: "ocf:heartbeat:Dummy", avoid: {n2: 1, n3: 100}}
    - {id: server, agent: "ocf:heartbeat:Dummy", avoid: {n1: 1}, clone: {}}
    - {id: client, agent: "ocf:heartbeat:Dummy", prefer: {n1: -INFINITY, n3: 100}}
  constraints:
    - {colocation: server with storage}
    - {colocation: client with server}

steps:
  - {at: 20s, id: away, for: 5s, standby: n1}

expect:
  always:
    - {id: runs-once, that: "active(storage) <= 1"}
  eventually:
    - {id: rests, that: "stable and running(storage)", within: 10s, hold: 5s}
    - {id: returns, that: "done(away) and stable and running(storage)", after: away, within: 30s, hold: 10s}
  sometimes:
    - {id: is-down, that: "not running(storage)", from: 20s}
