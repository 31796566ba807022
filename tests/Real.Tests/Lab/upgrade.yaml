# LabUpgradeTests puts protocol levels in the place of $old and $new.
ocf: 1
name: upgrade
summary: Three nodes of an earlier release are upgraded one after the other. Once the first one is, the machine that runs the resources crashes.
limit: 4m
protocol-levels: {from: $old, to: $new}

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..400ms}
  resources:
    - id: web
      group:
        - {id: store, agent: "ocf:heartbeat:Dummy"}
        - {id: httpd, agent: "ocf:heartbeat:Dummy"}

steps:
  - when: running(web) and members == all
    id: first
    rolling:
      nodes: n1
      each:
        - upgrade: $node
        - restart: {node: $node, down-for: 1s}
        - wait: {until: "running(web) and stable", within: 2m}
        - crash: {node: owner(web), down-for: 5s}
        - wait: {until: "members != all and running(web)", within: 2m}
        - wait: {until: "members == all and running(web) and stable", within: 2m}
  - when: done(first)
    id: others
    rolling:
      nodes: [n2, n3]
      each:
        - upgrade: $node
        - restart: {node: $node, down-for: 1s}
        - wait: {until: "running(web) and stable", within: 2m}

expect:
  always:
    - {id: no-split-brain, that: "active(store) <= 1 and active(httpd) <= 1"}
  eventually:
    - {id: new-level, that: "done(others) and level(n1) == $new and level(n2) == $new and level(n3) == $new", after: first, within: 3m, hold: 2s}
  sometimes:
    - {id: failover-between-releases, that: "fenced(any) and running(web) and level(n1) == $old", during: first}
