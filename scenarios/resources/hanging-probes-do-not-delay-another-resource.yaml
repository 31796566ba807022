# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: hanging-probes-do-not-delay-another-resource
summary: A node starts while the probes of seventeen volumes hang. The web server, which is probed last, does not wait for their timeouts.
tags: [slow]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: v1, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v2, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v3, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v4, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v5, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v6, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v7, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v8, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v9, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v10, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v11, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v12, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v13, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v14, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v15, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v16, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: v17, agent: "ocf:heartbeat:Dummy", monitor-timeout: 40s}
    - {id: web, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, power-off: n1}
  - {at: 6s, fail-resource: {id: v1, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v2, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v3, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v4, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v5, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v6, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v7, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v8, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v9, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v10, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v11, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v12, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v13, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v14, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v15, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v16, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 6s, fail-resource: {id: v17, action: monitor, how: slow, takes: 30s, count: 1}}
  - {at: 7s, id: back, power-on: n1}

expect:
  always:
    - {id: one-web, that: "active(web) <= 1"}
  eventually:
    - {id: web-runs, that: "running(web) and active(v1) == 0", after: back, within: 20s}
    - {id: volumes-run, that: "running(v1) and running(v17)", after: back, within: 60s}
  sometimes:
    - {id: web-first, that: "running(web) and active(v1) == 0", from: back}
