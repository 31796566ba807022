# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-fence-command-that-has-timed-out-is-not-retried
summary: An operator tries to fence a healthy node, and the device is broken. Its repair, minutes later, switches no node off.
tags: [fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}

steps:
  - {at: 4s, id: broken, for: 2m, fail-device: {device: pdu}}
  - {at: 5s, fence: n2}

expect:
  never:
    - {id: stays-on, that: "fenced(n2)"}
  eventually:
    - {id: repaired, that: "done(broken) and members == all", after: broken, within: 3m, hold: 1m}
  sometimes:
    - {id: retried, that: "fence_attempts(n2) > 1"}
