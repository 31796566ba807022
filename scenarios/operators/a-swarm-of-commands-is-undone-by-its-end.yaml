# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-swarm-of-commands-is-undone-by-its-end
summary: Operators give every kind of command at random. Afterwards all nodes are back and everything runs.
seeds: 1..100

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}}
    - {id: vip, agent: "ocf:heartbeat:Dummy", watch: {reports: true}}
    - {id: app, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - ticket: app needs site
    - {location: app if defined weak, score: -INFINITY}

steps:
  - {at: 0s, grant: {ticket: site}}
  - at: 5s
    id: swarm
    for: 30s
    chaos:
      mean-gap: 2s
      then: nothing
      mix:
        - standby
        - move
        - maintenance
        - unmaintenance
        - lock-node
        - unlock-node
        - leave
        - unmanage
        - manage
        - disable
        - cleanup
        - refresh
        - reload
        - restart-resource
        - ban
        - attribute
        - grant
        - revoke
        - fence
        - fence-confirm
        - report
        - edit
        - maintenance-mode
  # The cluster itself fences a node that is away for too long.
  - {when: done(swarm), every: 20s, times: 3, id: power, power-on: all}

expect:
  always:
    - {id: once, that: active(vip) <= 1}
  eventually:
    - id: undone
      that: done(power) and members == all and active(db) == 3 and promoted(db) == 1 and running(vip) and running(app)
      within: 3m
  sometimes:
    - {id: reached, that: "fenced(any)"}
