# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-planned-reboot-of-the-tie-breaker-stops-no-service
summary: The idle node of a pair is the tie-breaker, and is rebooted in good order. Its peer keeps the service, and then gives the tie-breaker back.
tags: [operator, watchdog]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum:
    auto-tie-breaker: true
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 30s}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n2: 10}}

steps:
  - {at: 20s, id: reboot, restart: {node: n1, down-for: 20s}}
  - {at: 60s, id: lost, power-off: n2}

expect:
  always:
    - {id: serves, that: "running(vip)", from: reboot, until: 59s}
  eventually:
    - {id: given-back, that: "owner(vip) == n1", after: lost, within: 40s}
  sometimes:
    - {id: alone, that: "quorate(n2) and not up(n1)", from: reboot}
