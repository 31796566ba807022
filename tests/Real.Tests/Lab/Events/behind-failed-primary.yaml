ocf: 1
name: behind-failed-primary
summary: A service is enabled behind a primary that has failed while it was unmanaged.
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 3s}
  properties: {resource-stickiness: 100}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 500ms}
  resources:
    - {id: disk, agent: "ocf:heartbeat:Stateful", monitor: 1s, clone: {promotable: true}}
    - {id: fs, agent: "ocf:heartbeat:Dummy", monitor: 2s}
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n2: 20}, meta: {target-role: Stopped}}
  constraints:
    - colocation: fs with promoted disk
    - {order: promote disk then start app, symmetrical: false}

steps:
  - {when: stable, unmanage: disk}
  - {after: 0s, wait: {until: stable, for: 1s}}
  - {after: 0s, fail-resource: {id: disk, node: n1, action: monitor, rc: 9}}
  - {after: 0s, wait: {until: stable, for: 3s}}
  - {after: 0s, config: {enable: app}}

expect:
  sometimes:
    - {id: served, that: running(fs)}
