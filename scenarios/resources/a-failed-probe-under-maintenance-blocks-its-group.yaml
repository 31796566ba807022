# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The file system may be mounted on n1, so its volume group must not start on n2. The coordinator must name that failure.
# If it reported a start as being under way, the command would never end, and L1 would fail.
ocf: 1
name: a-failed-probe-under-maintenance-blocks-its-group
summary: A node boots under maintenance, and the probe of a group's second resource hangs. The group waits until the maintenance ends.
tags: [converges]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: arbiter}}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 30s}
  resources:
    - id: storage
      prefer: {n1: 100}
      group: [{id: vg, agent: "ocf:heartbeat:LVM-activate"}, {id: fs, agent: "ocf:heartbeat:Filesystem"}]

steps:
  - {at: 15s, fail-resource: {id: fs, node: n1, action: monitor, how: hang}}
  - {at: 15s, fail-resource: {id: fs, node: n1, action: stop, how: hang}}
  - {when: "not up(n1)", from: 15s, id: reset, wait: {until: "up(n1) and quorate(n1)"}}
  - {when: "done(reset)", id: maintenance, maintenance: n1}

expect:
  always:
    - {id: runs-once, that: "active(fs) <= 1"}
  eventually:
    - {id: command-ends, that: "done(maintenance) and stable", after: maintenance, within: 2m}
  sometimes:
    - {id: waits, that: "done(maintenance) and active(vg) == 0"}
