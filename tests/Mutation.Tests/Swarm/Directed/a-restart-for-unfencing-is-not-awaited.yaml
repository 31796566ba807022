# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restart-for-unfencing-is-not-awaited
summary: n3 is fenced from its storage, and returns. It restarts its daemon to be unfenced, and must not be fenced again for that.
seeds: 1..20
limit: 3m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: fence_scsi}]
steps:
  - {at: 5s, every: 30s, times: 3, for: 5s, power-off: n3}
expect:
  invariants: [no-fence-loop]
