<cib have-quorum="1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
    <resources>
      <primitive id="pdu" class="stonith" type="fence_apc_snmp"/>
      <clone id="ip-clone">
        <meta_attributes id="ip-meta">
          <nvpair id="ip-unique" name="globally-unique" value="true"/>
          <nvpair id="ip-max" name="clone-max" value="2"/>
          <nvpair id="ip-node-max" name="clone-node-max" value="2"/>
          <nvpair id="ip-notify" name="notify" value="true"/>
        </meta_attributes>
        <instance_attributes id="ip-params"><nvpair id="ip-ip" name="ip" value="10.0.0.9"/></instance_attributes>
        <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <operations><op id="ip-monitor" name="monitor" interval="10s"/></operations>
        </primitive>
      </clone>
      <bundle id="site">
        <podman image="localhost/httpd" replicas="3" options="--log-driver=journald"/>
        <network ip-range-start="10.0.0.20" host-netmask="24" control-port="3121">
          <port-mapping id="site-port" port="80" internal-port="8080"/>
        </network>
        <storage>
          <storage-mapping id="site-pages" source-dir="/srv/html" target-dir="/var/www/html" options="ro"/>
          <storage-mapping id="site-logs" source-dir-root="/var/log/sites" target-dir="/var/log/httpd"/>
        </storage>
        <primitive id="httpd" class="ocf" provider="heartbeat" type="apache"/>
      </bundle>
      <primitive id="proxy" class="ocf" provider="heartbeat" type="nginx">
        <operations><op id="proxy-monitor" name="monitor" interval="10s"/></operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="site-likes-n1" rsc="site" node="n1" score="10"/>
      <rsc_order id="site-first" first="site" then="proxy"/>
      <rsc_order id="proxy-first" first="proxy" then="ip-clone" kind="Optional"/>
      <rsc_colocation id="proxy-with-ip" rsc="proxy" with-rsc="ip-clone" score="100"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
