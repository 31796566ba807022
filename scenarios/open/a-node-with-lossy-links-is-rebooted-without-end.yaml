# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-with-lossy-links-is-rebooted-without-end
summary: A node keeps its lossy links across reboots. It joins, drops out and is fenced again and again, because no limit leaves it off, and each round holds up the others.
tags: [no-fence-loop, fencing, gray-failure]
seeds: 1..50
limit: 10m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, id: loss, link: {from: n3, loss: 35%}, for: 4m}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: fenced, that: "down(n3)", from: loss}
