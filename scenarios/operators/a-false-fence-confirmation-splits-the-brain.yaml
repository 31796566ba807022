# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-false-fence-confirmation-splits-the-brain
summary: An operator confirms a node as off whose daemon alone has died, so vip runs twice.
seeds: 1..50
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 200ms..400ms}]
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, prefer: {n1: 100, n2: 50}, watch: {reports: true}}

steps:
  - {at: 5s, fail-device: {device: pdu, how: error}}
  - {at: 6s, kill: n1}
  - {at: 10s, fence-confirm: {node: n1, how: lie}}

expect:
  always:
    - {id: once, that: active(vip) <= 1}
  eventually:
    - {id: starts, that: owner(vip) == n1, within: 5s}
  sometimes:
    - {id: reached, that: "active_on(n2, vip) > 0"}
