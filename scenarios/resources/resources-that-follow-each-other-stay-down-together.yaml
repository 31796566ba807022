# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: resources-that-follow-each-other-stay-down-together
summary: Each of two resources must run with the other one, and a third follows them. All stop when one of the two is disabled.
tags: [placement]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: a, agent: "ocf:heartbeat:Dummy"}
    - {id: b, agent: "ocf:heartbeat:Dummy"}
    - {id: c, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - colocation: a with b
    - colocation: b with a
    - colocation: c with a

steps:
  - {at: 10s, id: disabled, config: {disable: b}}

expect:
  always:
    - {id: together, that: "not (running(a) and running(b)) or owner(a) == owner(b)"}
  eventually:
    - {id: down, that: "not running(a) and not running(b) and not running(c)", after: disabled, within: 10s, hold: 10s}
  sometimes:
    - {id: all-ran, that: "running(a) and running(b) and running(c)"}
