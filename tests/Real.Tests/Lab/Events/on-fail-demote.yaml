ocf: 1
name: on-fail-demote
summary: The monitor of a primary with on-fail demote fails.
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 3s}
  properties: {resource-stickiness: 100}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 500ms}
  resources:
    - id: disk
      agent: "ocf:heartbeat:Stateful"
      # If the next monitor succeeds before the users have stopped, Pacemaker drops the demotion.
      monitor: 10s
      clone: {promotable: true, notify: true}
      on-fail: {monitor: demote}
    - {id: fs, agent: "ocf:heartbeat:Dummy", monitor: 2s}
    - id: app
      group:
        - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 2s}
        - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s}
    - {id: ip, agent: "ocf:heartbeat:Dummy", monitor: 2s}
    - {id: batch, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n2: 20, n3: 10}}
    - {id: lock, agent: "ocf:heartbeat:Dummy", monitor: 2s, clone: {interleave: true}}
    - {id: share, agent: "ocf:heartbeat:Dummy", monitor: 2s, clone: {interleave: true}}
    - {id: vm, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 20, n2: 10}, meta: {allow-migrate: true}}
  constraints:
    - order: promote disk then start fs
    - colocation: fs with promoted disk
    - order: fs then app then ip
    - colocation: app with fs
    - colocation: ip with app
    - {colocation: batch with ip, score: -INFINITY}
    - order: lock then share then vm
    - colocation: share with lock
    - colocation: vm with share

steps:
  - {when: stable, fail-resource: {id: disk, node: n1, action: monitor, rc: 9, count: 1}}

expect:
  sometimes:
    - {id: served, that: running(ip)}
