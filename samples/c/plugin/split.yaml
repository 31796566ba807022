ocf: 1
name: split
summary: The storage nodes win an even split, which auto-tie-breaker alone would give to n1.
seeds: 1..20

cluster:
  nodes: [n1, n2, n3, n4]
  plugins: {folder: /usr/local/lib/ocf/plugins}
  components: {quorum: storage-side}
  quorum: {auto-tie-breaker: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 20s, id: split, partition: [[n1, n2], [n3, n4]]}

expect:
  recovers:
    - {id: storage-wins, that: "quorate(n3) and fenced(n1) and fenced(n2)", after: split, within: 30s}
