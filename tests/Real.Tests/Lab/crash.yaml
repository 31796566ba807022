ocf: 1
name: crash
summary: The machine that runs the resource loses its power; another one has it fenced and takes over.
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..400ms}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 5s, prefer: {n1: 100}}

steps:
  - when: active(web) == 1 and members == all
    after: 2s
    id: crash
    power-off: owner(web)
  # A node with power no longer counts as fenced, so the takeover must be over.
  - when: fenced(any) and running(web)
    after: 2s
    power-on: any

expect:
  always:
    - {id: no-split-brain, that: "active(web) <= 1"}
    - {id: fence-first, that: "takeover(web) implies fenced(previous_owner(web))"}
  eventually:
    - {id: failover, that: "running(web) and fenced(any)", after: crash, within: 2m}
    - {id: back, that: "members == all and agreed(members)", after: crash, within: 2m, hold: 3s}
    - {id: served, that: "served(web) and fenced(any)", after: crash, within: 2m}
  limits:
    - {metric: downtime_seconds, min: "> 100ms", max: "< 2m"}
