# Its runs need an exemption, so that the results have the keys of one.
ocf: 1
name: unfenced-split
seeds: 1..2
limit: 5m

cluster:
  nodes: [alice, bob]
  quorum: {two-node: true}
  properties: {fencing-enabled: false}

steps:
  - {at: 30s, partition: [[alice], [bob]]}

expect:
  sometimes:
    - {id: both, that: "quorate(alice) and quorate(bob)"}
