ocf: 1
name: behind-failed-probe
summary: A service is enabled behind a file system whose probe has failed on a node under maintenance.
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 3s}
  properties: {resource-stickiness: 100}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 500ms}
  resources:
    - {id: fs, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 20}}
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n2: 20}, meta: {target-role: Stopped}}
  constraints:
    - order: fs then app

steps:
  - {when: stable, maintenance: n1}
  - {after: 0s, wait: {until: stable, for: 3s}}
  - {after: 0s, fail-resource: {id: fs, node: n1, action: monitor}}
  - {after: 0s, config: {refresh: fs}}
  - {after: 0s, wait: {until: stable, for: 3s}}
  - {after: 0s, config: {enable: app}}

expect:
  sometimes:
    - {id: served, that: running(fs)}
