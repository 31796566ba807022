ocf: 1
name: a-pair-without-fencing-promotes-its-survivor
summary: The log of a pair has no leader while a lost node is not known to be off. Without fencing the survivor goes by its last copy.
seeds: 1..50
cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  properties: {fencing-enabled: false}
  resources: [{id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}}]
steps:
  - {at: 10s, id: loss, power-off: primary(db)}
expect:
  eventually: [{id: promoted, that: "down(any) and promoted(db) == 1", after: loss, within: 5s, hold: 5s}]
