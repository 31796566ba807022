<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Ocf node</short>
  <description>Traffic between the nodes of an Ocf cluster (UDP), and the joining of a new node (TCP).</description>
  <port protocol="udp" port="5415"/>
  <port protocol="tcp" port="5415"/>
</service>
