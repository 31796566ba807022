# What only Ocf has, and what a CIB must say in another way.
name: own
key-file: cluster.key
access: {read: staff}
networks: [front, back]
nodes:
  oak: {address: [10.0.0.3, 10.0.1.3], number: 4, votes: 2, zone: east}
  ash: {address: [10.0.0.1, 10.0.1.1], port: 6000, zone: east}
  elm: {address: [10.0.0.2, 10.0.1.2], zone: west}
quorum:
  device:
    host: 10.0.3.1
    fingerprint: "1111111111111111111111111111111111111111111111111111111111111111"
    tie-breaker: elm
    heuristics: {exec: {ping: "/bin/ping -c1 10.0.0.9", file: "test -e \"/run/ok\""}}
properties: {routers: [10.0.0.9], resource-stickiness: 50}
fencing:
  - {id: web, agent: fence_mock, action: reboot, delay: {ash: 5s}, params: {password@file: /etc/pdu}}
  - {id: pdu, agent: fence_mock, params: {pcmk_off_action: disable}}
  - {id: path, agent: fence_mock, cuts: storage, resources: [data], params: {password: hunter2}}
  - {id: pill, agent: fence_poison_pill, timeout: 50s, params: {disk: /dev/sdx, device: /dev/watchdog1}}
fencing-topology: {oak: [[pdu, path], pill], ash: [web, pill], elm: [web, pill]}
resources:
  - id: web
    group:
      - {id: data, agent: "ocf:heartbeat:Dummy", process: {user: www}, meta: {resource-stickiness: 7}}
      - {id: 2nd, agent: "systemd:nginx", watch: {port: 80, start-grace: 5s}}
  - id: db
    agent: ocf:pacemaker:Stateful
    clone: {promotable: true, notify: true}
    on-fail: {monitor: demote}
    watch: {monitors: [{interval: 60s, depth: 10}, {interval: 30s, role: Stopped}]}
  - {id: Ocf-3, agent: "ocf:heartbeat:Dummy", monitor: 0s, monitor-timeout: 45s, params: {fake: "a<\n\"b\""}}
constraints:
  - order: promote db then start 2nd
  - order: web or db then Ocf-3
  - {location: web on elm, score: 10}
alerts:
  - {id: db, path: /bin/true}
