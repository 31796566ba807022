ocf: 1
name: overlapping-links
summary: Two link faults overlap on one node; the end of the first leaves the second in force.
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  properties: {fencing-enabled: false}

steps:
  - when: members == all
    after: 1s
    id: first
    link: {from: n3, to: all, both-ways: true, loss: 100%, for: 8s}
  - after: 3s
    id: second
    link: {from: n3, to: all, both-ways: true, loss: 100%, for: 10s}
  - when: done(second) and members == all
    after: 1s
    stop: {}

expect:
  always:
    - {id: still-cut, that: "done(first) and not done(second) implies not member(n3)"}
  sometimes:
    - {id: overlap, that: "done(first) and not done(second)"}
  eventually:
    - {id: back, that: "members == all", after: second, within: 2m}
