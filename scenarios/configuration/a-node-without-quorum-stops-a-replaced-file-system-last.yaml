# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-without-quorum-stops-a-replaced-file-system-last
summary: A file system gets another id and agent, and its node loses quorum while the user still stops. The node unmounts it only afterwards.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 20s}]
  resources:
    - {id: vg, agent: "ocf:heartbeat:LVM-activate", prefer: {n1: 100}}
    - id: site
      group:
        - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {directory: /srv}, monitor: 60s}
        - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}}
  constraints:
    - {colocation: site with vg}
    - {order: vg then site}

steps:
  - {at: 9s, fail-resource: {id: web, node: n1, action: stop, how: slow, takes: 6s}}
  - {at: 10s, reconfigure: {replace: site}}
  - {when: "change(n1) == 1", after: 200ms..2s, id: split, partition: [[n1], [n2, n3]]}

expect:
  always:
    - {id: never-busy, that: "failcount(fs) == 0"}
    - {id: in-order, that: "active_on(n1, web) <= active_on(n1, fs) and active_on(n1, fs) <= active_on(n1, vg)"}
  eventually:
    - {id: stops-by-itself, that: "powered(n1) and active_on(n1) == 0", after: split, within: 15s}
  sometimes:
    - {id: alone, that: "not quorate(n1) and active_on(n1, web) == 1", from: split}
