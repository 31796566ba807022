# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-dry-run-cannot-know-when-a-node-is-admitted
summary: A node cannot read its poison pill and refuses resources. Its next check admits it while a command runs, so a resource ends elsewhere than the dry run said.
tags: [operator, fencing]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2]
  fencing: [{id: pill, agent: fence_poison_pill}]
  resources:
    - {id: app, agent: "ocf:heartbeat:mysql"}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: 192.0.2.9}}
  constraints:
    - {colocation: "vip with app"}

steps:
  - {at: 0s, ban: {node: n1, resource: vip}}
  - {at: 1s, fence: n2}
  - {at: 5s, for: 10s, fail-device: {device: pill, how: hang}}
  - {at: 6.7s, id: maintenance, for: 10.4s, maintenance: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: together, that: "running(vip) and owner(vip) == n2 and owner(app) == n2", after: maintenance, within: 90s}
  sometimes:
    - {id: detour, that: "running(app) and owner(app) == n1", from: 17s}
