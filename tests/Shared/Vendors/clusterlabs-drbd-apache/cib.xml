<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="mycluster" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="stonith-enabled" value="true" id="cib-bootstrap-options-stonith-enabled"/>
        <nvpair name="last-lrm-refresh" value="1658896047" id="cib-bootstrap-options-last-lrm-refresh"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="pcmk-1"/>
      <node id="2" uname="pcmk-2"/>
    </nodes>
    <resources>
      <primitive id="fence_dev" class="stonith" type="fence_xvm">
        <instance_attributes id="fence_dev-instance_attributes">
          <nvpair name="pcmk_delay_base" value="pcmk-1:5s;pcmk-2:0s" id="fence_dev-instance_attributes-pcmk_delay_base"/>
          <nvpair name="pcmk_host_map" value="pcmk-1:almalinux9-1;pcmk-2:almalinux9-2" id="fence_dev-instance_attributes-pcmk_host_map"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence_dev-monitor-60s"/>
        </operations>
      </primitive>
      <primitive id="ClusterIP" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ClusterIP-instance_attributes">
          <nvpair name="cidr_netmask" value="24" id="ClusterIP-instance_attributes-cidr_netmask"/>
          <nvpair name="ip" value="192.0.2.70" id="ClusterIP-instance_attributes-ip"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="30s" id="ClusterIP-monitor-30s"/>
          <op name="start" interval="0s" timeout="20s" id="ClusterIP-start-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="ClusterIP-stop-0s"/>
        </operations>
      </primitive>
      <primitive id="WebSite" class="ocf" provider="heartbeat" type="apache">
        <instance_attributes id="WebSite-instance_attributes">
          <nvpair name="configfile" value="/etc/httpd/conf/httpd.conf" id="WebSite-instance_attributes-configfile"/>
          <nvpair name="statusurl" value="http://localhost/server-status" id="WebSite-instance_attributes-statusurl"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="1min" id="WebSite-monitor-1min"/>
          <op name="start" interval="0s" timeout="40s" id="WebSite-start-0s"/>
          <op name="stop" interval="0s" timeout="60s" id="WebSite-stop-0s"/>
        </operations>
      </primitive>
      <primitive id="WebFS" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="WebFS-instance_attributes">
          <nvpair name="device" value="/dev/drbd1" id="WebFS-instance_attributes-device"/>
          <nvpair name="directory" value="/var/www/html" id="WebFS-instance_attributes-directory"/>
          <nvpair name="fstype" value="xfs" id="WebFS-instance_attributes-fstype"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="20s" timeout="40s" id="WebFS-monitor-20s"/>
          <op name="start" interval="0s" timeout="60s" id="WebFS-start-0s"/>
          <op name="stop" interval="0s" timeout="60s" id="WebFS-stop-0s"/>
        </operations>
      </primitive>
      <clone id="WebData-clone">
        <meta_attributes id="WebData-clone-meta_attributes">
          <nvpair name="clone-max" value="2" id="WebData-clone-meta_attributes-clone-max"/>
          <nvpair name="clone-node-max" value="1" id="WebData-clone-meta_attributes-clone-node-max"/>
          <nvpair name="notify" value="true" id="WebData-clone-meta_attributes-notify"/>
          <nvpair name="promotable" value="true" id="WebData-clone-meta_attributes-promotable"/>
          <nvpair name="promoted-max" value="1" id="WebData-clone-meta_attributes-promoted-max"/>
          <nvpair name="promoted-node-max" value="1" id="WebData-clone-meta_attributes-promoted-node-max"/>
        </meta_attributes>
        <primitive id="WebData" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="WebData-instance_attributes">
            <nvpair name="drbd_resource" value="wwwdata" id="WebData-instance_attributes-drbd_resource"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="60s" id="WebData-monitor-60s"/>
            <op name="demote" interval="0s" timeout="90" id="WebData-demote-0s"/>
            <op name="notify" interval="0s" timeout="90" id="WebData-notify-0s"/>
            <op name="promote" interval="0s" timeout="90" id="WebData-promote-0s"/>
            <op name="reload" interval="0s" timeout="30" id="WebData-reload-0s"/>
            <op name="start" interval="0s" timeout="240" id="WebData-start-0s"/>
            <op name="stop" interval="0s" timeout="100" id="WebData-stop-0s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="location-WebSite-pcmk-2-50" rsc="WebSite" score="50" node="pcmk-2"/>
      <rsc_colocation id="colocation-WebSite-ClusterIP-INFINITY" score="INFINITY" rsc="WebSite" with-rsc="ClusterIP"/>
      <rsc_order id="order-ClusterIP-WebSite-mandatory" first="ClusterIP" first-action="start" then="WebSite" then-action="start"/>
      <rsc_colocation id="colocation-WebFS-WebData-clone-INFINITY" score="INFINITY" rsc="WebFS" rsc-role="Started" with-rsc="WebData-clone" with-rsc-role="Promoted"/>
      <rsc_order id="order-WebData-clone-WebFS-mandatory" first="WebData-clone" first-action="promote" then="WebFS" then-action="start"/>
      <rsc_colocation id="colocation-WebSite-WebFS-INFINITY" score="INFINITY" rsc="WebSite" with-rsc="WebFS"/>
      <rsc_order id="order-WebFS-WebSite-mandatory" first="WebFS" first-action="start" then="WebSite" then-action="start"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="build-resource-defaults">
        <nvpair name="resource-stickiness" value="100" id="build-resource-defaults-resource-stickiness"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op_defaults-meta_attributes">
        <nvpair name="timeout" value="240s" id="op_defaults-meta_attributes-timeout"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="pcmk-1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-WebData" name="master-WebData" value="10000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="pcmk-2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-WebData" name="master-WebData" value="10000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
