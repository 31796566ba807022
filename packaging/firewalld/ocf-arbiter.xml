<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Ocf arbiter</short>
  <description>The arbiter that gives Ocf clusters a vote or a ticket.</description>
  <port protocol="tcp" port="5416"/>
</service>
