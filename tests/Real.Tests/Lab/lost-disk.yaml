ocf: 1
name: lost-disk
summary: The only node loses its disk while programs use it. The lab must notice what they are told then.
limit: 4m

cluster:
  nodes: [n1]
  properties: {fencing-enabled: false}

workload:
  - {id: events, kind: events, clients: 20, keys: 1, think: exp(20ms), until: 1m}

steps:
  - {when: revision(n1) > 30, id: lost, disk: {node: n1, how: replaced, takes: 200ms}}

expect:
  eventually:
    - {id: back, that: "done(lost) and quorate(n1)", after: lost, within: 2m}
