ocf: 1
name: operator
summary: An operator moves, disables, enables and lets go of a group whose agents start slowly and fail half-way.
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..400ms}
  resources:
    - id: web
      group:
        - {id: store, agent: "ocf:heartbeat:Dummy"}
        - {id: httpd, agent: "ocf:heartbeat:Dummy"}
      prefer: {n1: 100, n2: 50}

steps:
  - at: 0s
    fail-resource: {id: store, action: start, how: partial, node: n1, count: 1}
  - at: 0s
    fail-resource: {id: httpd, action: start, how: slow, node: n3, takes: 1s..2s}
  - when: running(web) and members == all
    after: 1s
    id: move
    move: {resource: web, to: n3}
  - when: running(web) and owner(web) == n3
    after: 1s
    id: disable
    config: {disable: web}
  - when: active(store) == 0
    after: 1s
    id: enable
    config: {enable: web}
  - when: running(web)
    after: 1s
    id: cleanup
    config: {cleanup: store}
  - after: 1s
    id: release
    unmove: web

expect:
  always:
    - {id: no-split-brain, that: "active(store) <= 1 and active(httpd) <= 1"}
    - {id: in-order, that: "active(httpd) == 1 implies active(store) == 1"}
  never:
    - {id: no-fencing, that: "fenced(any)"}
  eventually:
    - {id: half-way, that: "running(web) and owner(web) == n2", within: 2m}
    - {id: moved, that: "running(web) and owner(web) == n3", after: move, within: 2m}
    - {id: stopped, that: "active(store) == 0 and active(httpd) == 0", after: disable, within: 2m}
    - {id: back, that: "running(web) and owner(web) == n3", after: enable, within: 2m}
    - {id: home, that: "running(web) and owner(web) == n1", after: release, within: 2m, hold: 2s}
