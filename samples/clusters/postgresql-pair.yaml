# Two nodes with PostgreSQL: a primary, a replica, and an address that follows the primary.
# The paths are those of Debian 12. docs/operate/pgsql.md prepares the machines.
name: postgresql-pair
key-file: cluster.key
nodes:
  db1: {address: 10.0.0.1}
  db2: {address: 10.0.0.2}
quorum: {two-node: true}
# When the link is cut, the node without the primary waits and is fenced.
properties: {priority-fencing-delay: 10s}
# Each machine has two power supplies, so it is off only when both PDUs say so. Its management board is the fallback.
fencing:
  - id: pdu-a
    agent: fence_apc_snmp
    params: {ip: 10.0.1.8, community: private, pcmk_host_map: "db1:1;db2:2"}
    timeout: 10s
  - id: pdu-b
    agent: fence_apc_snmp
    params: {ip: 10.0.1.9, community: private, pcmk_host_map: "db1:1;db2:2"}
    timeout: 10s
  - id: ipmi-db1
    agent: fence_ipmilan
    targets: [db1]
    params: {ip: 10.0.1.1, lanplus: 1, cipher: 3, username: ocf, password: secret}
  - id: ipmi-db2
    agent: fence_ipmilan
    targets: [db2]
    params: {ip: 10.0.1.2, lanplus: 1, cipher: 3, username: ocf, password: secret}
fencing-topology:
  db1: [[pdu-a, pdu-b], ipmi-db1]
  db2: [[pdu-a, pdu-b], ipmi-db2]
resources:
  - id: db
    agent: ocf:heartbeat:pgsql
    params:
      pgctl: /usr/lib/postgresql/15/bin/pg_ctl
      psql: /usr/lib/postgresql/15/bin/psql
      pgdata: /var/lib/postgresql/15/main
      config: /etc/postgresql/15/main/postgresql.conf
      logfile: /var/log/postgresql/postgresql-15-main.log
      socketdir: /var/run/postgresql
      tmpdir: /var/lib/postgresql/tmp
      rep_mode: sync
      node_list: db1 db2
      master_ip: 10.0.0.100
      repuser: replicator
      primary_conninfo_opt: connect_timeout=5
    clone: {promotable: true, notify: true}
    meta: {priority: 1}
    monitor: 3s
    monitor-timeout: 60s
    start-timeout: 120s
    stop-timeout: 120s
  - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.0.0.100, cidr_netmask: 24}}
constraints:
  - colocation: vip with promoted db
  # The replicas stream through the address. It outlasts the demotion, so that they get the primary's last WAL.
  - {order: promote db then start vip, symmetrical: false}
  - {order: demote db then stop vip, kind: Optional, symmetrical: false}
