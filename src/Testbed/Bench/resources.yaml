# What `ocf sim bench` runs for "resources": three virtual minutes in which one of five nodes is lost.
# The benchmark repeats the line of the resource, with a number at the end of its id.
ocf: 1
name: bench-resources
summary: Five nodes with a thousand resources; one node loses its power.
seeds: 1..200
limit: 3m

cluster:
  nodes: {count: 5}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: r-each, agent: "ocf:heartbeat:Dummy", monitor: 10s}

steps:
  - {at: 60s, power-off: n2}
  - {at: 179s, power-on: n2}

expect:
  sometimes:
    - {id: fenced, that: "fenced(n2)"}
