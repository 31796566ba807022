# One GFS2 on shared LVM, mounted on three nodes at once. docs/operate/gfs2.md has the steps to set it up.
name: gfs2
key-file: cluster.key
nodes:
  alice: {address: 10.0.0.1}
  bob: {address: 10.0.0.2}
  carol: {address: 10.0.0.3}
# Without quorum the file system cannot be unmounted.
properties: {no-quorum-policy: freeze}
fencing:
  - {id: pdu, agent: fence_apc_snmp, params: {ip: 10.0.1.9, pcmk_host_map: "alice:1;bob:2;carol:3"}}
resources:
  - id: locking
    clone: {interleave: true}
    group:
      - id: dlm
        agent: ocf:pacemaker:controld
        monitor: 30s
        monitor-timeout: 60s
        start-timeout: 90s
        stop-timeout: 100s
        on-fail: {monitor: fence}
      - id: lvmlockd
        agent: ocf:heartbeat:lvmlockd
        monitor: 30s
        monitor-timeout: 90s
        start-timeout: 90s
        stop-timeout: 90s
        on-fail: {monitor: fence}
  # These block while a lost node is not fenced, so their timeouts outlast a fencing.
  - id: storage
    clone: {interleave: true}
    group:
      - id: volume
        agent: ocf:heartbeat:LVM-activate
        params: {vgname: shared, lvname: data, vg_access_mode: lvmlockd, activation_mode: shared}
        monitor: 30s
        monitor-timeout: 180s
        start-timeout: 180s
        stop-timeout: 180s
      - id: data
        agent: ocf:heartbeat:Filesystem
        params: {device: /dev/shared/data, directory: /mnt/data, fstype: gfs2, options: noatime}
        monitor: 30s
        monitor-timeout: 180s
        start-timeout: 180s
        stop-timeout: 180s
        on-fail: {monitor: fence}
constraints:
  - order: locking then storage
  - colocation: storage with locking
