# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# "promote disk then fs" holds also when the stop of a user of fs is blocked: the disk stays promoted under the mounted file system.
ocf: 1
name: a-disk-is-not-demoted-under-a-file-system-that-cannot-stop
summary: Dual-primary DRBD with a cluster file system and an NFS server. The server fails to stop as its node goes on standby.
tags: [placement]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n2: 5s}}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", clone: {promotable: true, promoted-max: 2, notify: true}}
    - {id: fs, agent: "ocf:heartbeat:Filesystem", clone: {}}
    - {id: nfs, agent: "ocf:heartbeat:nfsserver", prefer: {n1: 100}, on-fail: {stop: block}}
  constraints:
    - {colocation: fs with promoted disk}
    - {colocation: nfs with fs}
    - {order: promote disk then fs then nfs}

steps:
  - {at: 30s, fail-resource: {id: nfs, node: n1, action: stop}}
  - {at: 32s, standby: n1}

expect:
  always:
    - {id: promoted-under-mount, that: "promoted(disk) >= active(fs)"}
  eventually:
    - {id: starts, that: "running(nfs)", within: 20s}
  sometimes:
    - {id: holds, that: "active(fs) == 2", from: 32s}
