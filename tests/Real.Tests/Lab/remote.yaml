ocf: 1
name: remote
summary: A remote node keeps its resources when its member is lost. When it is cut off, it is fenced and they move.
limit: 2m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, edge: {remote: true}}
  timing: {token: 2s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..400ms}
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}}
    - {id: ip, agent: "ocf:heartbeat:Dummy", clone: {globally-unique: true, clone-max: 2, clone-node-max: 2}, prefer: {edge: 100}}
  constraints:
    - {location: promoted db on edge, score: 1000}

steps:
  - {when: "active_on(edge, ip) == 2 and primary(db) == edge and stable", id: loss, power-off: dc}
  - {when: "done(loss) and fenced(any) and stable and quorate(edge)", id: cut, partition: [[n1, n2, n3], [edge]]}

expect:
  always:
    - {id: stays, that: "done(cut) or (active_on(edge, ip) == 2 and primary(db) == edge)", from: loss}
  eventually:
    - {id: moved, that: "fenced(edge) and running(ip-0) and running(ip-1) and promoted(db) == 1", after: cut, within: 40s}
