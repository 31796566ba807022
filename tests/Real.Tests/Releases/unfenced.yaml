# A cluster about which 'ocf rehearse' has something to say. No node runs it.
name: unfenced
key-file: key
nodes: {a: {address: 127.0.0.1}, b: {address: 127.0.0.2}}
properties: {fencing-enabled: false}
resources:
  - {id: web, agent: "ocf:heartbeat:Dummy"}
