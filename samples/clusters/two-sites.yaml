# Two sites and an arbiter at a third. Watchdogs fence a site that is lost together with its power switch.
name: two-sites
key-file: cluster.key
nodes:
  east1: {address: 10.0.1.1, zone: east}
  east2: {address: 10.0.1.2, zone: east}
  west1: {address: 10.0.2.1, zone: west}
  west2: {address: 10.0.2.2, zone: west}
quorum:
  device:
    host: 10.0.3.1
    fingerprint: "0000000000000000000000000000000000000000000000000000000000000000"  # from 'ocf arbiter status'
fencing:
  - id: pdu-east
    agent: fence_apc_snmp
    targets: [east1, east2]
    timeout: 10s
    params: {ip: 10.0.1.9, pcmk_host_map: "east1:1;east2:2"}
  - id: pdu-west
    agent: fence_apc_snmp
    targets: [west1, west2]
    timeout: 10s
    params: {ip: 10.0.2.9, pcmk_host_map: "west1:1;west2:2"}
  - {id: watchdog, agent: fence_watchdog, targets: all, timeout: 30s}
resources:
  - {id: web, agent: "ocf:heartbeat:nginx", monitor: 10s}
