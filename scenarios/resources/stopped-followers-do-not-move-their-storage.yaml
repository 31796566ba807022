# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: stopped-followers-do-not-move-their-storage
summary: A maintenance interrupts a recovery. The places that are planned during the probes at its end do not draw the volume away.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {resource-stickiness: 100}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: storage
      group:
        - {id: vg, agent: "ocf:heartbeat:LVM-activate"}
        - {id: fs, agent: "ocf:heartbeat:Filesystem", monitor: 1s}
    - {id: app, agent: "ocf:heartbeat:mysql"}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - {colocation: app with storage}
    - {order: storage then app}
    - {colocation: vip with app}
    - {order: app then vip}

agents:
  - {agent: "ocf:heartbeat:mysql", stop: 4s}

steps:
  - {at: 3s, for: 10s, move: {resource: storage, to: n2}}
  - {at: 20s, id: fault, fail-resource: {id: fs, how: die}}
  - {at: 23s, id: work, for: 12s, maintenance: n2}

expect:
  always: [{id: stays, that: "owner(vg) == n2", from: fault}]
  eventually: [{id: back, that: "done(work) and running(vip)", after: work, within: 30s, hold: 5s}]
  sometimes: [{id: down, that: "active(app) == 0", from: fault}]
