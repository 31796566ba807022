name: shop
key-file: key
timing: {token: 5s}
fencing:
  - {id: pdu, agent: fence_test}
resources:
  - id: site
    prefer: {a: 10}
    group:
      - {id: disk, agent: "ocf:test:service", params: {name: disk, version: first}}
      - {id: web, agent: "ocf:test:service", params: {name: web, version: first}}
  - {id: vip, agent: "ocf:test:service", params: {name: vip, version: first}}
  - {id: mail, agent: "ocf:test:service", params: {name: mail, version: first}}
  - {id: extra, agent: "ocf:test:service", params: {name: extra, version: first}}
  - {id: db, agent: "ocf:test:service", params: {name: db, version: first}, clone: {promotable: true}}
constraints:
  - {ticket: mail needs geo}
  - {location: vip if defined drained, score: -INFINITY}
nodes:
