# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: narrow-links-of-remote-nodes-prevent-no-hand-over
summary: Two remote nodes lose large packets of all members. The coordinator still hands over when it loses a third one.
tags: [gray, mtu]
seeds: 1..50
limit: 2m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, e1: {remote: true}, e2: {remote: true}, e3: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms}

steps:
  - {at: 3s, link: {from: [e1, e2], both-ways: true, drop-larger: 1200B}, for: 45s}
  - {at: 30s, id: cut, drop: {from: n1, to: e3}, for: 15s}

expect:
  never:
    - {id: fenced, that: "fenced(any)"}
  eventually:
    - {id: goes-on, that: "done(cut) and quorate(n2)", after: cut, within: 50s}
  sometimes:
    - {id: together, that: "done(cut) and quorate(n1)"}
