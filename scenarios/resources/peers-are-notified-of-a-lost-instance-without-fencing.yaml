# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: peers-are-notified-of-a-lost-instance-without-fencing
summary: The lost node counts as off before the members have reported in the new view. Their instances are notified all the same.
tags: [crash, clone]
seeds: 1..50
limit: 2m

cluster:
  nodes: {count: 3}
  properties: {fencing-enabled: false}
  resources:
    - {id: db, agent: "ocf:pacemaker:Stateful", clone: {promotable: true, notify: true}}
  constraints:
    - {location: promoted db on n3, score: 100}

steps:
  - {at: 20s, id: lost, power-off: n3}

expect:
  eventually:
    - {id: notified, that: "promoted(db) == 1 and missed_news(db) == 0", after: lost, within: 20s, hold: 20s}
  sometimes:
    - {id: lost-one, that: "active(db) == 2", from: lost}
