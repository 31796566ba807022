# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-class-of-agents-is-throttled
summary: Services of systemd start two at a time, and a resource of another agent does not wait for them.
tags: [resources]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: a, agent: "systemd:a", prefer: {n1: 100}, process: {at-once: 2}}
    - {id: b, agent: "systemd:b", prefer: {n1: 100}, process: {at-once: 2}}
    - {id: c, agent: "systemd:c", prefer: {n1: 100}, process: {at-once: 2}}
    - {id: other, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}, process: {at-once: 1}}

agents: [{agent: "systemd:a", start: 10s}, {agent: "systemd:b", start: 10s}]

steps: [{at: 0s, id: boot, heal: all}]

expect:
  always: [{id: the-third-waits, that: running(c) implies running(a) or running(b)}]
  eventually:
    - {id: the-other-does-not, that: running(other), after: boot, within: 8s}
    - {id: all-run, that: running(a) and running(b) and running(c), after: boot, within: 18s}
  sometimes: [{id: the-third-is-last, that: running(other) and active(c) == 0, from: 9s}]
