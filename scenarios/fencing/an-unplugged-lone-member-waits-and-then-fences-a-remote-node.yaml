# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A node without a carrier waits, so that a healthy peer fences first. A remote node fences nobody, and it stops its resources
# when it has lost all members. So the service returns only if n1 fences x1, and L2 must allow that.
ocf: 1
name: an-unplugged-lone-member-waits-and-then-fences-a-remote-node
summary: The cable of the only member is pulled. It waits, fences its remote node, and takes over that node's resource.
tags: [fencing]
seeds: 1..50
limit: 3m

cluster:
  nodes: {n1: {}, x1: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {x1: 100}}

steps:
  - {at: 20s, id: cable, unplug: n1, for: 1m}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: waits, that: "not fenced(x1)", until: 25s}
  eventually:
    - {id: takes-over, that: "running(app) and owner(app) == n1", after: cable, within: 40s}
  sometimes:
    - {id: fenced, that: "fenced(x1)"}
