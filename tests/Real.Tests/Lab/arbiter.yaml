ocf: 1
name: arbiter
summary: The lab's arbiter hangs and loses its store. Once it is enrolled again, it decides a split.
limit: 4m

cluster:
  nodes: [alice, bob]
  quorum:
    device: {host: third}
  timing: {token: 2s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 100ms}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {alice: 100}}

steps:
  - {when: members == all and running(web), fail-witness: {how: hang, for: 1s}}
  - {after: 1s, fail-witness: {how: wipe}}
  # A split before the enrolment has no winner.
  - {after: 5s, id: split, every: 25s, times: 6, for: 15s, partition: [[alice], [bob]]}
  - {when: fenced(any) and active(web) == 1 and stable, stop: {}}

expect:
  always:
    - {id: once, that: "active(web) <= 1"}
  eventually:
    - {id: decided, that: "fenced(any) and active(web) == 1", within: 3m}
