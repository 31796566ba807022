# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rename-undone-by-a-restart-stops-nothing-under-its-user
summary: A primary is renamed, and gets its id back by a change that restarts the nodes while its probes still run. It is not demoted under its file system.
seeds: 40004207..40004256 # The first has the timing in which the instance is not adopted before the restart.
limit: 3m
cluster:
  nodes:
    n1: {utilization: {cpu: 2}, attributes: {weak: 1}}
    n2: {utilization: {cpu: 2}, clock: {drift: +50ppm}, number: 7}
    x1: {remote: true, utilization: {cpu: 16}, number: 8}
    x2: {remote: true, utilization: {cpu: 4}, number: 9}
  quorum: {two-node: true}
  timing: {token: 5s}
  properties: {fencing-timeout: 20s, resource-stickiness: 1, node-action-limit: 2}
  fencing:
    - {id: port, agent: fence_ifmib, targets: all}
  resources:
    - id: g1
      agent: "ocf:heartbeat:Dummy"
      monitor: 1s
      meta: {migration-threshold: 1}
      prefer: {n1: 1, n2: 1}
      avoid: {x1: 100}
    - id: g2
      agent: "ocf:heartbeat:Dummy"
      monitor: 5s
      meta: {priority: 10, migration-threshold: 3, failure-timeout: 10s}
    - {id: u, agent: "ocf:heartbeat:Dummy", clone: {globally-unique: true, clone-max: 4, ordered: true}}
    - {id: t1, agent: "ocf:heartbeat:Dummy"}
    - {id: t2, agent: "ocf:heartbeat:Dummy"}
    - {id: ruled, agent: "ocf:heartbeat:Dummy"}
    - {id: picky, agent: "ocf:heartbeat:Dummy", avoid: {n2: INFINITY}}
    - id: disk
      agent: "ocf:linbit:drbd"
      params: {drbd_resource: r0}
      monitor: 2s
      clone: {promotable: true, notify: true}
    - id: store
      group:
        - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {directory: "/srv"}, monitor: 60s}
        - {id: server, agent: "ocf:heartbeat:anything", params: {binfile: server}, monitor: 3s}
    - {id: client, agent: "ocf:heartbeat:anything", monitor: 3s}
    - {id: backup, agent: "ocf:heartbeat:anything", params: {binfile: backup}, monitor: 3s}
    - {id: drawn-repeated-orders, agent: "ocf:heartbeat:Dummy", meta: {target-role: Stopped}}
    - {id: drawn-kv-register, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {location: "u-0 on x2", score: "-INFINITY"}
    - {location: "u-1 on x2", score: "-INFINITY"}
    - {location: "u-2 on x2", score: "-INFINITY"}
    - {location: "u-3 on x2", score: "-INFINITY"}
    - {location: "ruled if not_defined weak", score: "-INFINITY"}
    - {colocation: "t2 with t1", score: "-INFINITY"}
    - {colocation: "t1 with g1"}
    - {colocation: "store with promoted disk"}
    - {colocation: "backup with promoted disk", score: "-INFINITY"}
    - {order: "g1 then g2"}
    - {order: "g2 then u-0"}
    - {order: "g2 then u-1"}
    - {order: "g2 then u-2"}
    - {order: "g2 then u-3"}
    - {order: "g1 or g2 then t1", require-all: false}
    - {order: "g1 or g2 then t2", require-all: false}
    - {order: "promote disk then store"}
    - {order: "store then client"}
workload:
  - id: drawn-repeated-orders
    kind: repeated-orders
    via: drawn-repeated-orders
    clients: 15
    keys: 2
    think: exp(300ms)
    from: 1s
    until: 40s
    timeout: 1s
steps:
  - at: 4.6938238s
    fail-resource: {id: disk, node: [n1, n2, x1, x2], how: slow, action: monitor, takes: 3s..12s}
    for: 30s
  - at: 6.8160365s
    reconfigure: {rename: disk}
    for: 12.7458095s
  - at: 11.4264831s
    id: undone
    reconfigure: {fencing: [{id: port, timeout: 80s}]}
    for: 5.1204759s
expect:
  always:
    - {id: once, that: "active(fs) <= 1"}
  eventually:
    - {id: serves, that: "running(fs) and stable", after: undone, within: 90s, hold: 3s}
  sometimes:
    - {id: has-run, that: "running(fs)", until: undone}
