# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-survivor-that-is-behind-obeys-its-own-log
summary: Of two nodes n1 is lost before n2 has caught up, so the log gets no leader. n2 takes web over only after a recovery, and leaves the disabled app stopped.
tags: [operator, durable]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, config: {disable: app}}
  - {at: 10s, id: away, restart: {node: n2, down-for: 3s}}
  - {when: "done(away) and members == all", id: lost, power-off: n1}
  - {after: 30s, id: recovery, recover: n2}

expect:
  never:
    - {id: disabled, that: "active(app) > 0", from: away}
    - {id: unasked, that: "active_on(n2, web) > 0", from: lost, until: recovery}
  eventually: [{id: taken-over, that: "owner(web) == n2", after: recovery, within: 15s, hold: 5s}]
  sometimes: [{id: it-ran, that: running(app), until: away}]
