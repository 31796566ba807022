# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A group that an order keeps from starting is on no node, so nothing that must run beside it starts.
ocf: 1
name: nothing-starts-beside-a-group-that-cannot-start
summary: A monitoring agent belongs beside a group, which starts after a disabled resource.
tags: [placement]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: volume, agent: "ocf:heartbeat:Dummy", meta: {target-role: Stopped}}
    - id: site
      group:
        - {id: fs, agent: "ocf:heartbeat:Dummy"}
        - {id: web, agent: "ocf:heartbeat:Dummy"}
    - {id: exporter, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {colocation: exporter with site}
    - {order: volume then site}

steps:
  - {at: 30s, id: enabled, config: {enable: volume}}

expect:
  always:
    - {id: not-alone, that: "active(exporter) == 0", until: 30s}
  eventually:
    - {id: starts, that: "running(exporter) and running(web)", after: enabled, within: 20s}
  sometimes:
    - {id: idle, that: "stable and active(web) == 0", until: 30s}
