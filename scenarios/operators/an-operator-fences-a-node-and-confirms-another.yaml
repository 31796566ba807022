# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-operator-fences-a-node-and-confirms-another
summary: A healthy node is fenced on command. Then the device fails, and only a confirmation lets vip recover.
seeds: 1..50
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 200ms..400ms}]
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, prefer: {n1: 100, n2: 50}, watch: {reports: true}}

steps:
  - {when: stable and members == all and owner(vip) == n1, id: fence, fence: n1, for: 4s}
  - {when: done(fence) and stable and members == all and owner(vip) == n1, fail-device: {device: pdu, how: error}}
  - {after: 1s, id: lost, power-off: n1}
  - {after: 5s, id: confirm, fence-confirm: n1}

expect:
  never:
    - {id: waits, that: "done(lost) and not done(confirm) and running(vip) and owner(vip) == n2"}
  eventually:
    - {id: fenced, that: fenced(n1), after: fence, within: 20s}
    - {id: recovered, that: fenced(n1) and owner(vip) == n2, after: confirm, within: 20s}
  sometimes:
    - {id: reached, that: "done(lost) and active(vip) == 0"}
