# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-late-decision-counts
summary: n3 is left out of the view again and again. The others roll its open transactions back, and its decisions to commit arrive afterwards.
seeds: 1..20
limit: 3m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n1: 10s, n2: 10s}}]
network:
  default: {latency: 20ms}
workload:
  - {id: programs, kind: transactions, clients: 45, keys: 9, think: exp(100ms), from: 2s, until: 32s}
steps:
  - {at: 3s, every: 5s, times: 6, for: 2500ms, partition: [[n1, n2], [n3]]}
expect:
  invariants: [atomic-transactions]
