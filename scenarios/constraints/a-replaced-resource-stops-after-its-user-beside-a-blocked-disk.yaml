# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-replaced-resource-stops-after-its-user-beside-a-blocked-disk
summary: A disk has failed and is left as it is. The file system on it is then replaced in the cluster file, and stops only after its server.
tags: [order, reconfigure]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: r0}, monitor: 2s, clone: {promotable: true, notify: false}}
    - id: store
      group:
        - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {directory: "/srv"}, monitor: 60s}
        - {id: server, agent: "ocf:heartbeat:anything", monitor: 3s, params: {binfile: server}}
    - {id: client, agent: "ocf:heartbeat:anything", monitor: 3s}
  constraints:
    - {colocation: store with promoted disk}
    - {order: promote disk then store}
    - {order: store then client}
    - {colocation: client with store}

steps:
  - {at: 10s, for: 20s, unmanage: disk}
  - {at: 11s, fail-resource: {id: disk, node: primary(disk), action: monitor, rc: 9, count: 1}}
  - {at: 20s, id: change, reconfigure: {replace: store}}

expect:
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
  eventually:
    - {id: rests, that: "change(n1) == 1 and stable", after: change, within: 30s, hold: 5s}
  sometimes:
    - {id: stops, that: "active(server) == 0", from: 20s}
