# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-dry-run-lists-the-whole-restart-of-a-bundle
summary: A bundle is ordered after a clone, and runs on while that is disabled. Enabling the clone restarts the bundle, as the dry run says.
tags: [operator, bundle]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: web
      group: [{id: server, agent: "ocf:heartbeat:Dummy"}]
      bundle:
        replicas: 2
        network: {ip-range-start: 192.0.2.50, host-netmask: 24, host-interface: eth0}
    - {id: base, agent: "ocf:heartbeat:Dummy", clone: {}}
  constraints:
    - {order: base then web, symmetrical: false}

steps:
  - {at: 7s, id: pause, for: 10s, config: {disable: base}}

expect:
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
  eventually:
    - {id: rests, that: "done(pause) and stable and active(base) == 2", after: pause, within: 30s, hold: 5s}
  sometimes:
    - {id: is-disabled, that: "active(base) == 0", from: 8s}
