# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-renamed-user-stops-before-its-deleted-prerequisite
summary: A group is renamed. Its second member is found under the new id, but its first is not. The old first member stops only after the second.
tags: [configuration, constraints]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: store
      group:
        - {id: base, agent: "ocf:heartbeat:Dummy"}
        - {id: server, agent: "ocf:heartbeat:anything", params: {binfile: server}}

steps:
  - {at: 5s, id: rename, reconfigure: {rename: store}}

expect:
  always:
    - {id: runs-once, that: "active(server) <= 1"}
  eventually:
    - {id: runs-again, that: "running(server)", after: rename, within: 30s, hold: 5s}
  sometimes:
    - {id: restarts, that: "active(server) == 0", from: 5s}
