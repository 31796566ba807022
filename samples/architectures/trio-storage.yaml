# Three nodes on a shared disk. SCSI reservations fence them from it.
# docs/start/architectures.md says what it survives.
name: trio-storage
key-file: cluster.key
nodes:
  n1: {address: 10.0.0.1}
  n2: {address: 10.0.0.2}
  n3: {address: 10.0.0.3}
fencing:
  - id: lun
    agent: fence_scsi
    params: {devices: /dev/mapper/data, pcmk_host_argument: key, pcmk_host_map: "n1:a1;n2:b2;n3:c3"}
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
