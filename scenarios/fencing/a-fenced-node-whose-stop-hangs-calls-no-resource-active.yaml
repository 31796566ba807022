# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The stop of the later member hangs, so the agent of the earlier one still finds it started on the fenced node.
ocf: 1
name: a-fenced-node-whose-stop-hangs-calls-no-resource-active
summary: A node is fenced from its storage while a stop hangs there. After it has rejoined, no query counts a second instance, or calls the cluster stable.
tags: [true-conditions, fencing]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: lun, agent: fence_scsi}
  resources:
    - id: storage
      group:
        - {id: vg, agent: "ocf:heartbeat:LVM-activate"}
        - {id: fs, agent: "ocf:heartbeat:Filesystem"}

steps:
  - {at: 0s, for: 94s, fail-resource: {id: fs, action: stop, how: hang}}
  - {at: 40s, id: hang, for: 44s, suspend: n1}

expect:
  always:
    - {id: runs-once, that: "active(fs) <= 1"}
  recovers:
    - {id: served, that: "served(storage)", after: hang, within: 30s, until: 90s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
