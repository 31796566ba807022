ocf: 1
name: without-fencing-a-node-detaches-only-with-a-majority
summary: A node under maintenance is stopped while its peers are down. Without fencing they would take it for off, so it waits until they have stored its detach.
tags: [operator]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {fencing-enabled: false}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 3s, for: 30s, maintenance: n1}
  - {at: 5s, crash: {node: [n2, n3], down-for: 5s}}
  - {at: 8s, id: restart, restart: {node: n1, down-for: 40s}}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: back, that: "done(restart) and owner(app) == n1", after: restart, within: 2m, hold: 5s}
  sometimes:
    - {id: detached, that: "down(n1) and quorate(n2) and active(app) == 1"}
