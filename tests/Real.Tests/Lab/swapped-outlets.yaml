ocf: 1
name: swapped-outlets
summary: Two cables of the power switch are swapped; when a process dies, the wrong node goes dark.
limit: 4m

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: left, agent: "sim:power-switch", targets: [n1, n4], off-takes: 200ms..400ms}
    - {id: right, agent: "sim:power-switch", targets: [n2, n3], off-takes: 200ms..400ms}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 0s, fail-device: {device: left, how: wrong-outlet}}
  - when: running(app) and members == all
    after: 1s
    id: lost
    kill: n1
  - when: not powered(n4)
    stop: {}

expect:
  eventually:
    - {id: wrong-one, that: "not powered(n4)", after: lost, within: 2m}
