# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-iscsi-target-leaves-a-server-that-hangs
summary: The active storage server hangs. With the vote of the arbiter the other one fences it, and exports the disk.
seeds: 1..50
limit: 5m

cluster:
  nodes: [san1, san2, arbiter]
  fencing:
    - {id: pdu-a, agent: fence_apc_snmp, targets: all, timeout: 20s}
    - {id: pdu-b, agent: fence_apc_snmp, targets: all, timeout: 20s}
    - {id: ipmi-san1, agent: fence_ipmilan, targets: [san1]}
    - {id: ipmi-san2, agent: fence_ipmilan, targets: [san2]}
    - {id: ipmi-arbiter, agent: fence_ipmilan, targets: [arbiter]}
  fencing-topology:
    san1: [[pdu-a, pdu-b], ipmi-san1]
    san2: [[pdu-a, pdu-b], ipmi-san2]
    arbiter: [[pdu-a, pdu-b], ipmi-arbiter]
  resources:
    - id: disk
      agent: ocf:linbit:drbd
      clone: {promotable: true, clone-max: 2}
      avoid: {arbiter: INFINITY}
    - id: iscsi
      group:
        - {id: target, agent: "ocf:heartbeat:iSCSITarget"}
        - {id: lun, agent: "ocf:heartbeat:iSCSILogicalUnit"}
        - {id: portal, agent: "ocf:heartbeat:IPaddr2"}
      avoid: {arbiter: INFINITY}
  constraints:
    - colocation: iscsi with promoted disk
    - order: promote disk then start iscsi

steps:
  - {at: 30s..40s, id: fault, suspend: {node: owner(portal), for: 60s}}

expect:
  always:
    - {id: not-too-often, that: "active(iscsi) <= 1"}
  eventually:
    - {id: back, that: "fenced(any) and running(iscsi) and owner(portal) == primary(disk)", after: fault, within: 10s, hold: 10s}
  sometimes:
    - {id: outage, that: "active(portal) == 0", from: fault}
