ocf: 1
name: remote
summary: A remote node outlives its member and is fenced when it hangs. The members take the instances of a unique clone over.
limit: 4m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, edge: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - id: ip
      agent: "ocf:heartbeat:Dummy"
      clone: {globally-unique: true, clone-max: 2, clone-node-max: 2}
      prefer: {edge: 100}

steps:
  - {when: "active_on(edge, ip) == 2 and quorate(edge) and stable", id: loss, power-off: dc}
  - {when: "fenced(any) and quorate(edge) and stable", id: hang, pause: {node: edge, for: 20s}}

expect:
  always:
    - {id: fence-first, that: "takeover(ip) implies fenced(edge)"}
  eventually:
    - {id: taken-over, that: "fenced(edge) and active(ip) == 2 and active_on(edge, ip) == 0", after: hang, within: 2m}
