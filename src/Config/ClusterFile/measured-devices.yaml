devices:
  - {agent: fence_apc_snmp, off-takes: "normal(545700us, 10700us)", status-takes: "normal(296200us, 6ms)"}
  - {agent: fence_dummy, off-takes: "normal(76700us, 22800us)", status-takes: "normal(75600us, 14100us)"}
  - {agent: fence_ifmib, off-takes: "normal(542ms, 4ms)", status-takes: "normal(309700us, 10900us)"}
  - {agent: fence_ipmilan, off-takes: "normal(2.2341s, 19600us)", status-takes: "normal(133300us, 26300us)"}
  - {agent: fence_redfish, off-takes: "normal(439500us, 15700us)", status-takes: "normal(308600us, 14900us)"}
