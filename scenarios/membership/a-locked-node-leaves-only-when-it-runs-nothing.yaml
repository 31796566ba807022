# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-locked-node-leaves-only-when-it-runs-nothing
summary: Another member dies while a locked node stops its resource. The locked node stays for its vote, and takes no shutdown lock, so the resource runs on the third.
tags: [operator]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  properties: {shutdown-lock: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 4s, fail-resource: {id: app, how: slow, action: stop, takes: 8s}, for: 5s}
  - {at: 5s, id: locked, lock-node: n1}
  - {at: 7s, power-off: n2}

expect:
  always:
    - {id: quorum, that: "quorate(n3)", from: locked}
  eventually:
    - {id: moved, that: "owner(app) == n3", after: locked, within: 15s, hold: 10s}
  sometimes:
    - {id: needed, that: "fenced(n2) and standby(n1)"}
