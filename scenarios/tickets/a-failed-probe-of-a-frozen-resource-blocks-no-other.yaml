# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failed-probe-of-a-frozen-resource-blocks-no-other
summary: The probe of a resource fails whose ticket was never granted. Despite loss-policy freeze it is stopped, so a resource that must avoid it starts.
tags: [ticket, colocation]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1]
  resources:
    - {id: sited, agent: "ocf:heartbeat:Dummy"}
    - {id: app, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {ticket: "sited needs site", loss-policy: freeze}
    - {colocation: "app with sited", score: "-INFINITY"}

steps:
  - {at: 0s, fail-resource: {id: sited, action: monitor, count: 1}}

expect:
  always:
    - {id: needs-its-ticket, that: "active(sited) == 0"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: probe-failed, that: "failcount(sited) > 0"}
