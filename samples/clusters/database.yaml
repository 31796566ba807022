# Three nodes with PostgreSQL under Ocf's own agent, and an address that follows the primary.
# The machines need only the package postgresql. See docs/operate/postgresql.md.
name: database
key-file: cluster.key
nodes:
  db1: {address: 10.0.0.1}
  db2: {address: 10.0.0.2}
  db3: {address: 10.0.0.3}
# Each machine has two power supplies, so it is off only when both PDUs say so. Its management board is the fallback.
fencing:
  - id: pdu-a
    agent: fence_apc_snmp
    params: {ip: 10.0.1.8, community: private, pcmk_host_map: "db1:1;db2:2;db3:3"}
    timeout: 10s
  - id: pdu-b
    agent: fence_apc_snmp
    params: {ip: 10.0.1.9, community: private, pcmk_host_map: "db1:1;db2:2;db3:3"}
    timeout: 10s
  - id: ipmi-db1
    agent: fence_ipmilan
    targets: [db1]
    params: {ip: 10.0.1.1, lanplus: 1, cipher: 3, username: ocf, password: secret}
  - id: ipmi-db2
    agent: fence_ipmilan
    targets: [db2]
    params: {ip: 10.0.1.2, lanplus: 1, cipher: 3, username: ocf, password: secret}
  - id: ipmi-db3
    agent: fence_ipmilan
    targets: [db3]
    params: {ip: 10.0.1.3, lanplus: 1, cipher: 3, username: ocf, password: secret}
fencing-topology:
  db1: [[pdu-a, pdu-b], ipmi-db1]
  db2: [[pdu-a, pdu-b], ipmi-db2]
  db3: [[pdu-a, pdu-b], ipmi-db3]
resources:
  - {id: db, agent: "ocf:ocf:postgresql", params: {clients: 10.0.0.0/24}}
  - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.0.0.100, cidr_netmask: 24}}
constraints:
  - colocation: vip with promoted db
  # Clients keep the address during the checkpoint that precedes a demotion.
  - {order: promote db then start vip, symmetrical: false}
  - {order: demote db then stop vip, kind: Optional, symmetrical: false}
