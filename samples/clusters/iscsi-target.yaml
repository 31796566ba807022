# Two storage servers export a mirrored disk by iSCSI. A third node only votes.
name: iscsi-target
key-file: cluster.key
nodes:
  san1: {address: 10.0.0.1}
  san2: {address: 10.0.0.2}
  arbiter: {address: 10.0.0.3}
# Each machine has two power supplies, so it is off only when both PDUs say so. Its management board is the fallback.
fencing:
  - id: pdu-a
    agent: fence_apc_snmp
    params: {ip: 10.0.1.8, community: private, pcmk_host_map: "san1:1;san2:2;arbiter:3"}
    timeout: 20s
  - id: pdu-b
    agent: fence_apc_snmp
    params: {ip: 10.0.1.9, community: private, pcmk_host_map: "san1:1;san2:2;arbiter:3"}
    timeout: 20s
  - id: ipmi-san1
    agent: fence_ipmilan
    targets: [san1]
    params: {ip: 10.0.1.1, lanplus: 1, cipher: 3, username: ocf, password: secret}
  - id: ipmi-san2
    agent: fence_ipmilan
    targets: [san2]
    params: {ip: 10.0.1.2, lanplus: 1, cipher: 3, username: ocf, password: secret}
  - id: ipmi-arbiter
    agent: fence_ipmilan
    targets: [arbiter]
    params: {ip: 10.0.1.3, lanplus: 1, cipher: 3, username: ocf, password: secret}
fencing-topology:
  san1: [[pdu-a, pdu-b], ipmi-san1]
  san2: [[pdu-a, pdu-b], ipmi-san2]
  arbiter: [[pdu-a, pdu-b], ipmi-arbiter]
resources:
  - id: disk
    agent: ocf:linbit:drbd
    params: {drbd_resource: iscsi}
    clone: {promotable: true, clone-max: 2, notify: true}
    avoid: {arbiter: INFINITY}
  - id: iscsi
    group:
      - {id: target, agent: "ocf:heartbeat:iSCSITarget", params: {iqn: "iqn.2026-01.example:san"}}
      - id: lun
        agent: ocf:heartbeat:iSCSILogicalUnit
        params: {target_iqn: "iqn.2026-01.example:san", lun: 1, path: /dev/drbd0}
      - {id: portal, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.0.0.100, cidr_netmask: 24}}
    avoid: {arbiter: INFINITY}
constraints:
  - colocation: iscsi with promoted disk
  - order: promote disk then start iscsi
