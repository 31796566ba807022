# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: postgresql-gets-a-new-primary-although-a-pdu-has-failed
summary: One of two PDUs fails, and the primary hangs. Its management board fences it, and a replica is promoted.
seeds: 1..50
limit: 5m

cluster:
  nodes: [db1, db2, db3]
  fencing:
    - {id: pdu-a, agent: fence_apc_snmp, targets: all, timeout: 10s}
    - {id: pdu-b, agent: fence_apc_snmp, targets: all, timeout: 10s}
    - {id: ipmi-db1, agent: fence_ipmilan, targets: [db1]}
    - {id: ipmi-db2, agent: fence_ipmilan, targets: [db2]}
    - {id: ipmi-db3, agent: fence_ipmilan, targets: [db3]}
  fencing-topology:
    db1: [[pdu-a, pdu-b], ipmi-db1]
    db2: [[pdu-a, pdu-b], ipmi-db2]
    db3: [[pdu-a, pdu-b], ipmi-db3]
  resources:
    - id: db
      agent: ocf:heartbeat:pgsql
      clone: {promotable: true}
      start-timeout: 60s
      stop-timeout: 60s
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - colocation: vip with promoted db
    - order: promote db then start vip

steps:
  - {at: 29s, fail-device: {device: pdu-a, how: hang}}
  - {at: 30s..40s, id: fault, suspend: {node: primary(db), for: 60s}}

expect:
  always:
    - {id: not-too-often, that: "promoted(db) <= 1"}
  eventually:
    - {id: back, that: "fenced(any) and running(vip) and owner(vip) == primary(db)", after: fault, within: 20s, hold: 10s}
  sometimes:
    - {id: outage, that: "promoted(db) == 0", from: fault}
