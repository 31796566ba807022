# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: bans-tickets-and-reports-place-a-resource
summary: Each command of an operator takes vip to another place, or stops it.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 200ms..400ms}]
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, prefer: {n1: 100, n2: 50}, watch: {reports: true}}
  constraints:
    - ticket: vip needs site

steps:
  - {at: 0s, grant: {ticket: site}}
  - {when: stable and members == all and owner(vip) == n1, id: ban, ban: {resource: vip, node: [n1, n2]}}
  - {when: owner(vip) == n3, id: clear, unmove: vip}
  - {when: stable and owner(vip) == n1, after: 1s, id: report, report: {resource: vip, node: n1, health: failed-here}}
  - {when: stable and owner(vip) == n2, id: leave, leave: n2}
  - {when: owner(vip) == n3 and not up(n2), id: revoke, revoke: {ticket: site}}
  - {when: active(vip) == 0, id: grant, grant: {ticket: site}}

expect:
  never:
    - {id: no-fencing, that: fenced(any)}
  eventually:
    - {id: banned, that: owner(vip) == n3, after: ban, within: 20s}
    - {id: reported, that: owner(vip) == n2, after: report, within: 20s}
    - {id: left, that: owner(vip) == n3 and not up(n2), after: leave, within: 20s}
    - {id: revoked, that: active(vip) == 0, after: revoke, within: 20s}
    - {id: granted-again, that: running(vip), after: grant, within: 20s}
  sometimes:
    - {id: reached, that: "failcount(vip) > 0"}
