ocf: 1
name: promotion
summary: The machine of the promoted instance loses its power. Another instance is promoted, and the address follows.
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..400ms}
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}, monitor: 5s}
    - {id: vip, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - colocation: vip with promoted db
    - order: promote db then start vip

steps:
  - when: active(db) == 3 and promoted(db) == 1 and running(vip)
    after: 1s
    id: lost
    power-off: primary(db)

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  never:
    - {id: address-elsewhere, that: "active(vip) == 1 and promoted(db) == 1 and owner(vip) != primary(db)"}
  eventually:
    - {id: taken-over, that: "promoted(db) == 1 and running(vip)", after: lost, within: 2m}
