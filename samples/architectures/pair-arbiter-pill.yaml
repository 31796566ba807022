# Two nodes on a shared disk, and an arbiter. A poison pill on a second disk resets a lost node.
# docs/start/architectures.md says what it survives.
name: pair-arbiter-pill
key-file: cluster.key
nodes:
  n1: {address: 10.0.0.1}
  n2: {address: 10.0.0.2}
quorum:
  device:
    host: 10.0.3.1
    fingerprint: "0000000000000000000000000000000000000000000000000000000000000000"  # from 'ocf arbiter status'
fencing:
  - {id: pill, agent: fence_poison_pill, params: {disk: /dev/disk/by-id/shared-part1}, timeout: 30s}
resources:
  - id: storage
    group:
      - {id: vg, agent: "ocf:heartbeat:LVM-activate", params: {vgname: data, vg_access_mode: system_id}}
      - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {device: /dev/data/db, directory: /var/lib/mysql, fstype: xfs}}
    meta: {resource-stickiness: 100}
  - {id: app, agent: "ocf:heartbeat:mysql", start-timeout: 120s, stop-timeout: 120s, meta: {resource-stickiness: 100}}
  - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.0.0.100, cidr_netmask: 24}, meta: {resource-stickiness: 100}}
constraints:
  - colocation: app with storage
  - order: storage then app
  - colocation: vip with app
  - order: app then vip
