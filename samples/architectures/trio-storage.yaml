# Three nodes on a shared disk. SCSI reservations fence them from it, and a switch from their clients.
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
  # A reservation does not take the address from a node, so its port to the clients is shut too.
  - id: port
    agent: fence_ifmib
    resources: [vip]
    params: {ip: 10.0.1.8, community: private, pcmk_host_map: "n1:1;n2:2;n3:3"}
fencing-topology:
  all: [[lun, port]]
resources:
  - id: storage
    group:
      - {id: vg, agent: "ocf:heartbeat:LVM-activate", params: {vgname: data, vg_access_mode: system_id}}
      - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {device: /dev/data/db, directory: /var/lib/mysql, fstype: xfs}}
    meta: {resource-stickiness: 100}
  - {id: app, agent: "ocf:heartbeat:mysql", start-timeout: 120s, stop-timeout: 120s, meta: {resource-stickiness: 100}}
  - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.0.2.100, cidr_netmask: 24}, meta: {resource-stickiness: 100}}
constraints:
  - colocation: app with storage
  - order: storage then app
  - colocation: vip with app
  - order: app then vip
