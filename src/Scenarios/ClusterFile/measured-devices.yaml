devices:
  - {agent: fence_apc_snmp, off-takes: "normal(1.5464s, 139600us)", status-takes: "normal(1.027s, 215200us)"}
  - {agent: fence_dummy, off-takes: "normal(672500us, 72900us)", status-takes: "normal(628500us, 109600us)"}
  - {agent: fence_ifmib, off-takes: "normal(1.4795s, 64200us)", status-takes: "normal(1.0442s, 83500us)"}
  - {agent: fence_ipmilan, off-takes: "normal(3.8039s, 198800us)", status-takes: "normal(1.08s, 114800us)"}
  - {agent: fence_redfish, off-takes: "normal(4.8607s, 384300us)", status-takes: "normal(3.6501s, 166200us)"}
