ocf: 1
name: second-primary
summary: With equal scores, the former primary promotes itself.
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
      monitor: 1s
      clone: {promotable: true, notify: true}
      params: {promotion_score: 1000}
      # Pacemaker breaks a tie by which node was first, so each promotion here has only one candidate.
      prefer: {n3: -INFINITY}
      meta: {target-role: Unpromoted}
    - {id: fs, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 20, n3: 5}}
    - id: app
      group:
        - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 2s}
        - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s}
    - {id: ip, agent: "ocf:heartbeat:Dummy", monitor: 2s}
    - {id: batch, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n2: 20, n3: 10}}
    - {id: lock, agent: "ocf:heartbeat:Dummy", monitor: 2s, clone: {interleave: true}}
    - {id: share, agent: "ocf:heartbeat:Dummy", monitor: 2s, clone: {interleave: true}}
    - {id: vm, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n2: 10}, meta: {allow-migrate: true}}
  constraints:
    - order: fs then app then ip
    - colocation: app with fs
    - colocation: ip with app
    - {colocation: batch with ip, score: -INFINITY}
    - order: lock then share then vm
    - colocation: share with lock
    - colocation: vm with share

steps:
  - {when: stable, standby: n2}
  - {after: 0s, wait: {until: stable, for: 3s}}
  - {after: 0s, edit: resource update disk meta target-role=Started}
  - {after: 0s, wait: {until: stable, for: 3s}}
  - {after: 0s, unstandby: n2}
  - {after: 0s, wait: {until: stable, for: 3s}}
  - {after: 0s, standby: n1}
  - {after: 0s, wait: {until: stable, for: 3s}}
  - {after: 0s, unstandby: n1}
  - {after: 0s, wait: {until: stable, for: 3s}}
  - {after: 0s, by-hand: {id: disk, node: n1, action: promote}}

expect:
  sometimes:
    - {id: served, that: running(ip)}
