# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-nfs-pair-with-a-power-outlet-survives-a-dead-board
summary: A file server loses its power, and its management board with it. A switched outlet confirms that it is off.
seeds: 1..50
limit: 5m

cluster:
  nodes: [left, right]
  quorum: {two-node: true}
  fencing:
    - {id: ipmi-left, agent: fence_ipmilan, targets: [left], timeout: 5s}
    - {id: ipmi-right, agent: fence_ipmilan, targets: [right], timeout: 5s, delay: {left: 5s}}
    - {id: pdu, agent: fence_apc_snmp, targets: all}
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", clone: {promotable: true}}
    - id: nfs
      group:
        - {id: export-fs, agent: "ocf:heartbeat:Filesystem"}
        - {id: nfsd, agent: "ocf:heartbeat:nfsserver"}
        - {id: nfs-ip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - colocation: nfs with promoted disk
    - order: promote disk then start nfs

steps:
  - {at: 1s, fail-device: {device: ipmi-left, how: board-dead}}
  - {at: 1s, fail-device: {device: ipmi-right, how: board-dead}}
  - {at: 30s..40s, id: fault, power-off: owner(nfs-ip)}

expect:
  always:
    - {id: not-too-often, that: "active(nfs) <= 1"}
  eventually:
    - {id: back, that: "fenced(any) and running(nfs)", after: fault, within: 20s, hold: 10s}
  sometimes:
    - {id: outage, that: "active(nfsd) == 0", from: fault}
