# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: many-resources-stop-and-start-again-on-one-node
summary: n1 runs 140 resources, more than one report holds. n1 loses quorum and regains it. Later all resources move during a change of view.
tags: [quorum, many, long]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: r001, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r002, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r003, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r004, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r005, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r006, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r007, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r008, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r009, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r010, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r011, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r012, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r013, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r014, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r015, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r016, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r017, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r018, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r019, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r020, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r021, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r022, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r023, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r024, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r025, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r026, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r027, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r028, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r029, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r030, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r031, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r032, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r033, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r034, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r035, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r036, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r037, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r038, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r039, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r040, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r041, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r042, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r043, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r044, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r045, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r046, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r047, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r048, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r049, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r050, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r051, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r052, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r053, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r054, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r055, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r056, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r057, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r058, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r059, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r060, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r061, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r062, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r063, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r064, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r065, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r066, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r067, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r068, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r069, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r070, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r071, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r072, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r073, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r074, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r075, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r076, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r077, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r078, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r079, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r080, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r081, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r082, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r083, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r084, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r085, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r086, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r087, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r088, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r089, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r090, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r091, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r092, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r093, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r094, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r095, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r096, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r097, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r098, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r099, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r100, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r101, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r102, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r103, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r104, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r105, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r106, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r107, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r108, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r109, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r110, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r111, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r112, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r113, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r114, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r115, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r116, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r117, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r118, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r119, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r120, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r121, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r122, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r123, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r124, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r125, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r126, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r127, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r128, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r129, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r130, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r131, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r132, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r133, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r134, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r135, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r136, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r137, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r138, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r139, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}
    - {id: r140, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}

steps:
  - at: 25s
    fail-device: {device: pdu, how: error}
  - at: 30s..31s
    id: cut
    drop: {from: n1, to: [n2, n3], both-ways: true}
    for: 12s
  - at: 85s
    kill: {node: n3, down-for: 300ms}
  - after: 200ms..300ms
    id: away
    standby: n1

expect:
  never:
    - {id: only-on-n1, that: "active_on(n2) > 0 or active_on(n3) > 0", until: away}
  eventually:
    - {id: full, that: "active_on(n1) == 140", within: 20s, hold: 9s}
    - {id: emptied, that: "active_on(n1) == 0", after: cut, within: 8s, hold: 3s}
    - {id: full-again, that: "active_on(n1) == 140", after: cut, within: 40s, hold: 10s}
    - {id: emptied-again, that: "active_on(n1) == 0", after: away, within: 10s, hold: 20s}
  sometimes:
    - {id: in-the-middle, that: "active_on(n1) > 40 and active_on(n1) < 120", from: away}
    - {id: half-empty, that: "active_on(n1) > 40 and active_on(n1) < 100", from: cut}
