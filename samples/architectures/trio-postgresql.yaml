# Three nodes with a copy of PostgreSQL each. A switched PDU fences them.
# docs/start/architectures.md says what it survives.
name: trio-postgresql
key-file: cluster.key
nodes:
  n1: {address: 10.0.0.1}
  n2: {address: 10.0.0.2}
  n3: {address: 10.0.0.3}
fencing:
  - id: pdu
    agent: fence_apc_snmp
    action: reboot
    params: {ip: 10.0.1.9, community: private, pcmk_host_map: "n1:1;n2:2;n3:3"}
resources:
  - {id: db, agent: "ocf:ocf:postgresql", params: {clients: 10.0.0.0/24}}
  - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.0.0.100, cidr_netmask: 24}}
constraints:
  - colocation: vip with promoted db
  # Clients keep the address during the checkpoint that precedes a demotion.
  - {order: promote db then start vip, symmetrical: false}
  - {order: demote db then stop vip, kind: Optional, symmetrical: false}
