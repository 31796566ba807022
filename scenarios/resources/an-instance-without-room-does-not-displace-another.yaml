# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-instance-without-room-does-not-displace-another
summary: Each node has its one replica of a bundle. The replica of a lost node waits until that node is back.
tags: [bundle]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - id: site
      group:
        - {id: web, agent: "ocf:heartbeat:Dummy", params: {listen: "${address}"}}
      bundle: {replicas: 3, network: {ip-range-start: 10.0.0.254}}

steps:
  - {at: 10s, id: loss, power-off: owner(web-0)}
  - {at: 40s, id: back, power-on: all}

expect:
  always:
    - {id: untouched, that: "running(site-1) and running(site-2)", from: loss}
  eventually:
    - {id: waits, that: "active(site-0) == 0 and fenced(any)", after: loss, within: 15s, hold: 10s}
    - {id: returns, that: "running(site-0) and active(site) == 3", after: back, within: 1m, hold: 10s}
  sometimes:
    - {id: short-of-one, that: "active(site) == 2 and fenced(any)"}
