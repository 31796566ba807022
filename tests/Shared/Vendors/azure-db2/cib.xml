<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="db2-azr" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="concurrent-fencing" value="true" id="cib-bootstrap-options-concurrent-fencing"/>
        <nvpair name="stonith-timeout" value="900" id="cib-bootstrap-options-stonith-timeout"/>
        <nvpair name="stonith-enabled" value="true" id="cib-bootstrap-options-stonith-enabled"/>
        <nvpair name="maintenance-mode" value="false" id="cib-bootstrap-options-maintenance-mode"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="az-idb01"/>
      <node id="2" uname="az-idb02"/>
    </nodes>
    <resources>
      <primitive id="rsc_st_azure" class="stonith" type="fence_azure_arm">
        <instance_attributes id="rsc_st_azure-instance_attributes">
          <nvpair name="msi" value="true" id="rsc_st_azure-instance_attributes-msi"/>
          <nvpair name="resourceGroup" value="example-group" id="rsc_st_azure-instance_attributes-resourceGroup"/>
          <nvpair name="subscriptionId" value="00000000-0000-0000-0000-000000000000" id="rsc_st_azure-instance_attributes-subscriptionId"/>
          <nvpair name="pcmk_host_map" value="az-idb01:az-idb01-vm;az-idb02:az-idb02-vm" id="rsc_st_azure-instance_attributes-pcmk_host_map"/>
          <nvpair name="power_timeout" value="240" id="rsc_st_azure-instance_attributes-power_timeout"/>
          <nvpair name="pcmk_reboot_timeout" value="900" id="rsc_st_azure-instance_attributes-pcmk_reboot_timeout"/>
          <nvpair name="pcmk_monitor_timeout" value="120" id="rsc_st_azure-instance_attributes-pcmk_monitor_timeout"/>
          <nvpair name="pcmk_monitor_retries" value="4" id="rsc_st_azure-instance_attributes-pcmk_monitor_retries"/>
          <nvpair name="pcmk_action_limit" value="3" id="rsc_st_azure-instance_attributes-pcmk_action_limit"/>
          <nvpair name="pcmk_delay_max" value="15" id="rsc_st_azure-instance_attributes-pcmk_delay_max"/>
        </instance_attributes>
        <meta_attributes id="rsc_st_azure-meta_attributes">
          <nvpair name="failure-timeout" value="120s" id="rsc_st_azure-meta_attributes-failure-timeout"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="3600" id="rsc_st_azure-monitor-3600"/>
        </operations>
      </primitive>
      <group id="g_ipnc_db2id2_ID2">
        <primitive id="vip_db2id2_ID2" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip_db2id2_ID2-instance_attributes">
            <nvpair name="ip" value="192.0.2.70" id="vip_db2id2_ID2-instance_attributes-ip"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="vip_db2id2_ID2-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="vip_db2id2_ID2-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="vip_db2id2_ID2-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="nc_db2id2_ID2" class="ocf" provider="heartbeat" type="azure-lb">
          <instance_attributes id="nc_db2id2_ID2-instance_attributes">
            <nvpair name="port" value="62500" id="nc_db2id2_ID2-instance_attributes-port"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="nc_db2id2_ID2-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="nc_db2id2_ID2-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="nc_db2id2_ID2-stop-0s"/>
          </operations>
        </primitive>
      </group>
      <clone id="Db2_HADR_ID2-clone">
        <meta_attributes id="Db2_HADR_ID2-clone-meta_attributes">
          <nvpair name="promotable" value="true" id="Db2_HADR_ID2-clone-meta_attributes-promotable"/>
          <nvpair name="notify" value="true" id="Db2_HADR_ID2-clone-meta_attributes-notify"/>
          <nvpair name="resource-stickiness" value="5000" id="Db2_HADR_ID2-clone-meta_attributes-resource-stickiness"/>
        </meta_attributes>
        <primitive id="Db2_HADR_ID2" class="ocf" provider="heartbeat" type="db2">
          <instance_attributes id="Db2_HADR_ID2-instance_attributes">
            <nvpair name="instance" value="db2id2" id="Db2_HADR_ID2-instance_attributes-instance"/>
            <nvpair name="dblist" value="ID2" id="Db2_HADR_ID2-instance_attributes-dblist"/>
          </instance_attributes>
          <operations>
            <op name="promote" interval="0s" timeout="120s" id="Db2_HADR_ID2-promote-0s"/>
            <op name="demote" interval="0s" timeout="120s" id="Db2_HADR_ID2-demote-0s"/>
            <op name="notify" interval="0s" timeout="10s" id="Db2_HADR_ID2-notify-0s"/>
            <op name="monitor" interval="22s" role="Master" timeout="60s" id="Db2_HADR_ID2-monitor-22s"/>
            <op name="monitor" interval="20s" timeout="60s" id="Db2_HADR_ID2-monitor-20s"/>
            <op name="start" interval="0s" timeout="120s" id="Db2_HADR_ID2-start-0s"/>
            <op name="stop" interval="0s" timeout="120s" id="Db2_HADR_ID2-stop-0s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="colocation-g_ipnc_db2id2_ID2-Db2_HADR_ID2-clone-INFINITY" score="INFINITY" rsc="g_ipnc_db2id2_ID2" rsc-role="Started" with-rsc="Db2_HADR_ID2-clone" with-rsc-role="Master"/>
      <rsc_order id="order-Db2_HADR_ID2-clone-g_ipnc_db2id2_ID2-mandatory" first="Db2_HADR_ID2-clone" first-action="promote" then="g_ipnc_db2id2_ID2" then-action="start"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="az-idb01" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-Db2_HADR_ID2" name="master-Db2_HADR_ID2" value="10000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="az-idb02" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-Db2_HADR_ID2" name="master-Db2_HADR_ID2" value="8000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
