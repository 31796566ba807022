# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-database-with-an-arbiter-and-two-outlets-survives-one
summary: One of two PDUs fails, and the database runs on. When its node hangs, the management board fences it.
seeds: 1..50
limit: 5m

cluster:
  nodes: [left, right, arbiter]
  fencing:
    - {id: pdu, agent: fence_apc_snmp, targets: all, timeout: 10s}
    - {id: pdu-b, agent: fence_apc_snmp, targets: all}
    - {id: ipmi-left, agent: fence_ipmilan, targets: [left]}
    - {id: ipmi-right, agent: fence_ipmilan, targets: [right]}
    - {id: ipmi-arbiter, agent: fence_ipmilan, targets: [arbiter]}
  fencing-topology:
    left: [[pdu, pdu-b], ipmi-left]
    right: [[pdu, pdu-b], ipmi-right]
    arbiter: [[pdu, pdu-b], ipmi-arbiter]
  resources:
    - id: mariadb
      group:
        - {id: data, agent: "ocf:heartbeat:Filesystem"}
        - {id: mysqld, agent: "ocf:heartbeat:mysql", start-timeout: 120s, stop-timeout: 120s}
        - {id: address, agent: "ocf:heartbeat:IPaddr2"}
      prefer: {left: 100}
      avoid: {arbiter: INFINITY}

steps:
  - {at: 29s, fail-device: {device: pdu, how: hang}}
  - {at: 30s..40s, id: fault, suspend: {node: left, for: 60s}}

expect:
  always:
    - {id: not-too-often, that: "active(mariadb) <= 1"}
  eventually:
    - {id: back, that: "fenced(any) and running(mariadb) and owner(mariadb) == right", after: fault, within: 20s, hold: 10s}
  sometimes:
    - {id: outage, that: "active(mysqld) == 0", from: fault}
