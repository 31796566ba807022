# Two file servers with a mirrored disk. Each can be switched off through its management board.
name: nfs-pair
key-file: cluster.key
nodes:
  left: {address: 10.0.0.1}
  right: {address: 10.0.0.2}
quorum: {two-node: true}
fencing:
  - id: ipmi-left
    agent: fence_ipmilan
    targets: [left]
    params: {ip: 10.0.1.1, lanplus: 1, cipher: 3, username: ocf, password: secret}
  - id: ipmi-right
    agent: fence_ipmilan
    targets: [right]
    params: {ip: 10.0.1.2, lanplus: 1, cipher: 3, username: ocf, password: secret}
    delay: {left: 5s}
resources:
  - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: export}, clone: {promotable: true, notify: true}}
  - id: nfs
    group:
      - {id: export-fs, agent: "ocf:heartbeat:Filesystem", params: {device: /dev/drbd0, directory: /export, fstype: xfs}}
      - {id: nfsd, agent: "ocf:heartbeat:nfsserver", params: {nfs_shared_infodir: /export/info}}
      - {id: nfs-ip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 10.0.0.100, cidr_netmask: 24}}
constraints:
  - colocation: nfs with promoted disk
  - order: promote disk then start nfs
