# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: each-kind-of-colocation-places-a-resource
summary: Colocations that are optional, have roles, go by an attribute or have no influence.
seeds: 1..50
cluster:
  nodes: {n1: {attributes: {rack: a}}, n2: {attributes: {rack: b}}, n3: {attributes: {rack: b}}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: base, agent: "ocf:heartbeat:Dummy", prefer: {n3: 50}}
    - {id: soft, agent: "ocf:heartbeat:Dummy", prefer: {n1: 1}}
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}}
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 1}}
    - {id: near, agent: "ocf:heartbeat:Dummy", avoid: {n3: INFINITY}}
    - {id: main, agent: "ocf:heartbeat:Dummy", prefer: {n1: 1}}
    - {id: minor, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {colocation: soft with base, score: 100}
    - {colocation: promoted db with base}
    - {colocation: vip with promoted db}
    - {colocation: near with base, node-attribute: rack}
    - {colocation: minor with main, influence: false}
steps:
  - {at: 5s, ban: {resource: minor, node: n1}}
  - {at: 18s, heal: all}
expect:
  always:
    - {id: optional, that: "owner(soft) == n3", from: 15s}
    - {id: roles, that: "active(db) == 3 and primary(db) == n3 and owner(vip) == n3", from: 15s}
    - {id: attribute, that: "owner(near) == n2", from: 15s}
    - {id: no-influence, that: "owner(main) == n1", from: 15s}
  sometimes:
    - {id: has-run, that: "active(base) > 0"}
  eventually:
    - {id: settles, that: "stable and active(base) > 0", within: 60s, hold: 3s}
