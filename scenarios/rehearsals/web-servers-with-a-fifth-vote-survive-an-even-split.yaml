# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: web-servers-with-a-fifth-vote-survive-an-even-split
summary: Four web servers fall into halves. One of them has two votes, so its half serves both addresses.
seeds: 1..50
limit: 5m

cluster:
  nodes: {web1: {votes: 2}, web2: {}, web3: {}, web4: {}}
  fencing:
    - {id: pdu, agent: fence_apc_snmp, targets: all}
  resources:
    - {id: nginx, agent: "ocf:heartbeat:nginx", clone: {}}
    - {id: ip1, agent: "ocf:heartbeat:IPaddr2"}
    - {id: ip2, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - colocation: ip1 with nginx
    - colocation: ip2 with nginx
    - {colocation: ip2 with ip1, score: -1000}
    - order: nginx then ip1
    - order: nginx then ip2

steps:
  - {at: 30s..40s, id: fault, partition: [[web1, web4], [web2, web3]]}

expect:
  always:
    - {id: not-too-often, that: "active(ip1) <= 1 and active(ip2) <= 1"}
  eventually:
    - {id: back, that: "fenced(any) and running(ip1) and running(ip2) and active(nginx) == 2", after: fault, within: 15s, hold: 10s}
  sometimes:
    - {id: outage, that: "active(ip1) == 0 or active(ip2) == 0", from: fault}
