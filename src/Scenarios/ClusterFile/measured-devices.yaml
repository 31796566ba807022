devices:
  - agent: fence_redfish
    off-takes: "normal(4.3939s, 1.0069s)"
    status-takes: "normal(3.38s, 844900us)"
    fails: 26.6666%
