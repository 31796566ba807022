# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The unplugged node has quorum by `two-node`, reaches the PDU by another network, and is favoured by the delay.
ocf: 1
name: an-idle-node-without-a-carrier-does-not-fence-its-peer
summary: The cable of the idle node of a pair is pulled. It waits until the node that serves has fenced it.
tags: [no-needless-fencing, fencing]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: fence_apc_snmp, action: reboot, delay: {n2: 10s}}
  resources:
    - {id: vip, agent: "ocf:heartbeat:IPaddr2", prefer: {n2: 100}}

steps:
  - {at: 30s, id: pulled, unplug: n1}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: spared, that: "powered(n2)"}
  recovers:
    - {id: served, that: "served(vip)", after: pulled, within: 1m}
  sometimes:
    - {id: serves, that: "owner(vip) == n2", until: pulled}
