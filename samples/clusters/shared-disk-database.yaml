# One database on a shared disk, two nodes that can run it, and an arbiter that keeps the majority.
name: shared-disk-database
key-file: cluster.key
nodes:
  left: {address: 10.0.0.1}
  right: {address: 10.0.0.2}
  arbiter: {address: 10.0.0.3}
fencing:
  - {id: pdu, agent: fence_apc_snmp, targets: all, params: {ip: 10.0.1.9, pcmk_host_map: "left:1;right:2;arbiter:3"}}
resources:
  - id: mariadb
    group:
      - id: data
        agent: ocf:heartbeat:Filesystem
        params: {device: /dev/san/data, directory: /var/lib/mysql, fstype: xfs}
      - {id: mysqld, agent: "ocf:heartbeat:mysql", start-timeout: 120s, stop-timeout: 120s}
      - {id: address, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.0.0.100, cidr_netmask: 24}}
    prefer: {left: 100}
    avoid: {arbiter: INFINITY}
