# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-without-probes-never-runs-the-resource
summary: The agent of a service hangs on an arbiter, which does not look for it. Under random faults and moves the service runs on the other nodes only, and never twice.
tags: [operator]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, arbiter]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: web, agent: "ocf:heartbeat:nginx", monitor: 5s}
  constraints:
    - {location: web on n1, score: 0, resource-discovery: exclusive}
    - {location: web on n2, score: 0, resource-discovery: exclusive}

steps:
  - {at: 0s, fail-resource: {id: web, node: arbiter, action: monitor, how: hang}}
  - {at: 10s, id: begin, move: {resource: web, to: arbiter}}
  - {at: 20s, for: 60s, chaos: {mean-gap: 5s, mix: [kill, fast-reboot, move]}}

expect:
  never:
    - {id: not-there, that: "owner(web) == arbiter"}
  eventually:
    - {id: waits-for-no-probe, that: "running(web)", after: begin, within: 1s}
  sometimes:
    - {id: fails-over, that: "owner(web) == n2"}
