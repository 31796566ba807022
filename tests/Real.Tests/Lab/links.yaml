ocf: 1
name: links
summary: Links lose packets, large ones and all at times; then a machine dies, and a switch cuts its power late.
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..400ms}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

network:
  default: {loss: 1%}
  links:
    - {from: n2, to: n3, both-ways: true, loss: 3%}

steps:
  - when: running(app) and members == all
    after: 1s
    id: flap
    flap: {from: n2, to: n3, both-ways: true, up: 400ms..600ms, down: 50ms..200ms, for: 4s}
  - after: 1s
    id: narrow
    link: {drop-larger: 200B}
  - after: 0s
    fail-device: {device: pdu, how: late, takes: 2s, count: 1}
  - when: done(flap)
    after: 1s
    id: die
    crash: {node: n1, down-for: 1m}
  - when: fenced(n1)
    after: 1s
    id: revive
    power-on: n1
  # The order to start app on n1 waits behind large packets, so app may not run again before this step.
  - when: member(n1)
    after: 1s
    heal: all

expect:
  always:
    - {id: no-split-brain, that: "active(app) <= 1"}
    # A node with power no longer counts as fenced, and a slow takeover may come after that step.
    - {id: fence-first, that: "takeover(app) implies fenced(previous_owner(app)) or done(revive)"}
  never:
    - {id: only-the-dead, that: "fenced(n2) or fenced(n3)"}
  eventually:
    - {id: failover, that: "running(app) and owner(app) != n1", after: die, within: 2m}
    - {id: back, that: "members == all and running(app)", after: die, within: 2m, hold: 2s}
