# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: each-kind-of-order-delays-a-start
summary: Optional and serializing orders, and one after a promotion, delay starts. With require-all off a restart does not spread.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: base, agent: "ocf:heartbeat:Delay"}
    - {id: soft, agent: "ocf:heartbeat:Dummy"}
    - {id: serial, agent: "ocf:heartbeat:Dummy"}
    - {id: db, agent: "ocf:heartbeat:Delay", clone: {promotable: true}}
    - {id: vip, agent: "ocf:heartbeat:Dummy"}
    - {id: ring, agent: "ocf:heartbeat:Dummy", monitor: 1s, clone: {}}
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}
  constraints:
    - {order: base then soft, kind: Optional}
    - {order: base then serial, kind: Serialize}
    - {order: promote db then vip}
    - {order: ring then app, require-all: false}
agents:
  - {agent: "ocf:heartbeat:Delay", start: 4s}
steps:
  - {at: 10s, fail-resource: {id: ring, node: n1, how: die}}
  - {at: 18s, heal: all}
expect:
  always:
    - {id: optional, that: "active(soft) > 0 implies running(base)", from: 0s}
    - {id: serial, that: "active(serial) > 0 implies running(base)", from: 0s}
    - {id: any-instance, that: "running(app)", from: 5s}
  sometimes:
    - {id: has-run, that: "active(base) > 0"}
  eventually:
    - {id: settles, that: "stable and active(base) > 0", within: 60s, hold: 3s}
