# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A server that is colocated with its address and with a file system on the promoted disk runs, as it does under Pacemaker.
ocf: 1
name: a-server-that-needs-an-address-and-a-mirrored-disk-starts
summary: The address and the promoted disk must end on one node, whichever disk is ready first. No fault is injected.
tags: [placement]
seeds: 1..50
limit: 4m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n2: 5s}}]
  resources:
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
    - {id: fs, agent: "ocf:heartbeat:Filesystem"}
    - {id: web, agent: "ocf:heartbeat:nginx"}
    - {id: disk, agent: "ocf:linbit:drbd", clone: {promotable: true, notify: true}}
  constraints:
    - {colocation: fs with promoted disk}
    - {colocation: web with fs}
    - {colocation: web with vip}
    - {order: promote disk then fs then web}
    - {order: vip then web}

agents:
  - {agent: "ocf:linbit:drbd", start: 1s..2s}

steps: []

expect:
  eventually:
    - {id: serves, that: "running(web)", within: 2m}
  always:
    - {id: one-primary, that: "promoted(disk) <= 1"}
  sometimes:
    - {id: mounted, that: "running(fs)"}
