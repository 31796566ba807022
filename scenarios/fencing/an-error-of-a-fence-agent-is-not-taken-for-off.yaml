# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-error-of-a-fence-agent-is-not-taken-for-off
summary: n1 has fenced n2 and died, and n2 has taken over. n1 boots without a link, and its fence agent exits with 2 for any plug.
seeds: 1..50
limit: 6m
cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n1: 10s}}]
  resources:
    - {id: fs, agent: "ocf:heartbeat:Filesystem"}
steps:
  - {at: 5s, power-off: n2}
  - {at: 30s, power-off: n1}
  - {at: 31s, power-on: n2}
  - {at: 50s, fence-confirm: {node: n1, without-quorum: true}}
  - {at: 59s, fail-device: {device: pdu, how: error, from: n1, for: 40s}}
  - {at: 60s, partition: [[n1], [n2]]}
  - {at: 60s, id: back, power-on: n1}
  - {at: 100s, id: healed, heal: all}
expect:
  eventually:
    - {id: together, that: "members == all and running(fs)", after: healed, within: 2m, hold: 5s}
  always:
    - {id: once, that: "active(fs) <= 1"}
  sometimes:
    - {id: waits, that: "up(n1) and not quorate(n1) and running(fs)", from: back}
