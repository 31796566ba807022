# What `ocf real failover` measures: the cluster process of the node with the only resource is killed, again and again.
ocf: 1
name: failover
summary: The resource fails over TIMES times. Its agent and the power switch take a tenth of a second each.
tags: [kill, fencing]
limit: TIMESm

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 100ms}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 0s, fail-resource: {id: app, action: start, how: slow, takes: 50ms}}
  - when: stable and members == all and running(app)
    once: false
    after: 1s..2s
    times: TIMES
    id: death
    kill: owner(app)
  - {when: fenced(any), once: false, after: 1s, times: TIMES, power-on: all}

expect:
  eventually:
    - {id: runs-again, that: running(app) and fenced(any), after: death, within: 30s}
