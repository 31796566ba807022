# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: dependents-stop-before-a-lost-resource-starts-again
summary: The fencing ends while a group that is ordered after the lost resource still stops. A new plan must not cut its restart short.
tags: [crash, order]
seeds: 1..50
limit: 2m

cluster:
  nodes: {count: 4}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms}
  resources:
    - {id: export, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}
    - id: site
      group: [{id: mount, agent: "ocf:heartbeat:Dummy"}, {id: web, agent: "ocf:heartbeat:Dummy"}]
      prefer: {n2: 100}
  constraints:
    - {order: export then site}

steps:
  - {at: 10s, fail-resource: {id: web, action: stop, how: slow, takes: 10s}}
  - {at: 20s, id: lost, power-off: n3}
  - {at: 27s, standby: n4}

expect:
  eventually:
    - {id: unmounted-first, that: "active(mount) == 0 and active(export) == 0", after: lost, within: 20s}
    - {id: recovered, that: "running(export) and running(site)", after: lost, within: 20s, hold: 20s}
  sometimes:
    - {id: fenced-during-the-stop, that: "fenced(n3) and active(export) == 0 and active(web) == 1"}
  always:
    - {id: exported-once, that: "active(export) <= 1"}
