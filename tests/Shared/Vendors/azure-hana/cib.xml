<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="hn1-azr" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="concurrent-fencing" value="true" id="cib-bootstrap-options-concurrent-fencing"/>
        <nvpair name="stonith-timeout" value="900" id="cib-bootstrap-options-stonith-timeout"/>
        <nvpair name="stonith-enabled" value="true" id="cib-bootstrap-options-stonith-enabled"/>
        <nvpair name="priority-fencing-delay" value="15s" id="cib-bootstrap-options-priority-fencing-delay"/>
        <nvpair name="maintenance-mode" value="false" id="cib-bootstrap-options-maintenance-mode"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="hn1-db-0"/>
      <node id="2" uname="hn1-db-1"/>
    </nodes>
    <resources>
      <primitive id="rsc_st_azure" class="stonith" type="fence_azure_arm">
        <instance_attributes id="rsc_st_azure-instance_attributes">
          <nvpair name="msi" value="true" id="rsc_st_azure-instance_attributes-msi"/>
          <nvpair name="resourceGroup" value="example-group" id="rsc_st_azure-instance_attributes-resourceGroup"/>
          <nvpair name="subscriptionId" value="00000000-0000-0000-0000-000000000000" id="rsc_st_azure-instance_attributes-subscriptionId"/>
          <nvpair name="pcmk_host_map" value="hn1-db-0:hn1-db-0-vm;hn1-db-1:hn1-db-1-vm" id="rsc_st_azure-instance_attributes-pcmk_host_map"/>
          <nvpair name="power_timeout" value="240" id="rsc_st_azure-instance_attributes-power_timeout"/>
          <nvpair name="pcmk_reboot_timeout" value="900" id="rsc_st_azure-instance_attributes-pcmk_reboot_timeout"/>
          <nvpair name="pcmk_monitor_timeout" value="120" id="rsc_st_azure-instance_attributes-pcmk_monitor_timeout"/>
          <nvpair name="pcmk_monitor_retries" value="4" id="rsc_st_azure-instance_attributes-pcmk_monitor_retries"/>
          <nvpair name="pcmk_action_limit" value="3" id="rsc_st_azure-instance_attributes-pcmk_action_limit"/>
        </instance_attributes>
        <meta_attributes id="rsc_st_azure-meta_attributes">
          <nvpair name="failure-timeout" value="120s" id="rsc_st_azure-meta_attributes-failure-timeout"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="3600" id="rsc_st_azure-monitor-3600"/>
        </operations>
      </primitive>
      <group id="g_ip_HN1_03">
        <primitive id="nc_HN1_03" class="ocf" provider="heartbeat" type="azure-lb">
          <instance_attributes id="nc_HN1_03-instance_attributes">
            <nvpair name="port" value="62503" id="nc_HN1_03-instance_attributes-port"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="nc_HN1_03-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="nc_HN1_03-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="nc_HN1_03-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="vip_HN1_03" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip_HN1_03-instance_attributes">
            <nvpair name="ip" value="192.0.2.70" id="vip_HN1_03-instance_attributes-ip"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="vip_HN1_03-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="vip_HN1_03-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="vip_HN1_03-stop-0s"/>
          </operations>
        </primitive>
      </group>
      <clone id="SAPHanaTopology_HN1_03-clone">
        <meta_attributes id="SAPHanaTopology_HN1_03-clone-meta_attributes">
          <nvpair name="clone-max" value="2" id="SAPHanaTopology_HN1_03-clone-meta_attributes-clone-max"/>
          <nvpair name="clone-node-max" value="1" id="SAPHanaTopology_HN1_03-clone-meta_attributes-clone-node-max"/>
          <nvpair name="interleave" value="true" id="SAPHanaTopology_HN1_03-clone-meta_attributes-interleave"/>
        </meta_attributes>
        <primitive id="SAPHanaTopology_HN1_03" class="ocf" provider="heartbeat" type="SAPHanaTopology">
          <instance_attributes id="SAPHanaTopology_HN1_03-instance_attributes">
            <nvpair name="SID" value="HN1" id="SAPHanaTopology_HN1_03-instance_attributes-SID"/>
            <nvpair name="InstanceNumber" value="03" id="SAPHanaTopology_HN1_03-instance_attributes-InstanceNumber"/>
          </instance_attributes>
          <operations>
            <op name="methods" interval="0s" timeout="5" id="SAPHanaTopology_HN1_03-methods-0s"/>
            <op name="reload" interval="0s" timeout="5" id="SAPHanaTopology_HN1_03-reload-0s"/>
            <op name="start" interval="0s" timeout="600" id="SAPHanaTopology_HN1_03-start-0s"/>
            <op name="stop" interval="0s" timeout="300" id="SAPHanaTopology_HN1_03-stop-0s"/>
            <op name="monitor" interval="10" timeout="600" id="SAPHanaTopology_HN1_03-monitor-10"/>
          </operations>
        </primitive>
      </clone>
      <clone id="SAPHana_HN1_03-clone">
        <meta_attributes id="SAPHana_HN1_03-clone-meta_attributes">
          <nvpair name="promotable" value="true" id="SAPHana_HN1_03-clone-meta_attributes-promotable"/>
          <nvpair name="notify" value="true" id="SAPHana_HN1_03-clone-meta_attributes-notify"/>
          <nvpair name="clone-max" value="2" id="SAPHana_HN1_03-clone-meta_attributes-clone-max"/>
          <nvpair name="clone-node-max" value="1" id="SAPHana_HN1_03-clone-meta_attributes-clone-node-max"/>
          <nvpair name="interleave" value="true" id="SAPHana_HN1_03-clone-meta_attributes-interleave"/>
          <nvpair name="priority" value="10" id="SAPHana_HN1_03-clone-meta_attributes-priority"/>
        </meta_attributes>
        <primitive id="SAPHana_HN1_03" class="ocf" provider="heartbeat" type="SAPHana">
          <instance_attributes id="SAPHana_HN1_03-instance_attributes">
            <nvpair name="SID" value="HN1" id="SAPHana_HN1_03-instance_attributes-SID"/>
            <nvpair name="InstanceNumber" value="03" id="SAPHana_HN1_03-instance_attributes-InstanceNumber"/>
            <nvpair name="PREFER_SITE_TAKEOVER" value="true" id="SAPHana_HN1_03-instance_attributes-PREFER_SITE_TAKEOVER"/>
            <nvpair name="DUPLICATE_PRIMARY_TIMEOUT" value="7200" id="SAPHana_HN1_03-instance_attributes-DUPLICATE_PRIMARY_TIMEOUT"/>
            <nvpair name="AUTOMATED_REGISTER" value="false" id="SAPHana_HN1_03-instance_attributes-AUTOMATED_REGISTER"/>
          </instance_attributes>
          <operations>
            <op name="methods" interval="0s" timeout="5" id="SAPHana_HN1_03-methods-0s"/>
            <op name="start" interval="0s" timeout="3600" id="SAPHana_HN1_03-start-0s"/>
            <op name="stop" interval="0s" timeout="3600" id="SAPHana_HN1_03-stop-0s"/>
            <op name="monitor" interval="61" role="Slave" timeout="700" id="SAPHana_HN1_03-monitor-61"/>
            <op name="monitor" interval="59" role="Master" timeout="700" id="SAPHana_HN1_03-monitor-59"/>
            <op name="promote" interval="0s" timeout="3600" id="SAPHana_HN1_03-promote-0s"/>
            <op name="demote" interval="0s" timeout="3600" id="SAPHana_HN1_03-demote-0s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="order-SAPHanaTopology_HN1_03-clone-SAPHana_HN1_03-clone-mandatory" symmetrical="false" first="SAPHanaTopology_HN1_03-clone" first-action="start" then="SAPHana_HN1_03-clone" then-action="start"/>
      <rsc_colocation id="colocation-g_ip_HN1_03-SAPHana_HN1_03-clone-4000" score="4000" rsc="g_ip_HN1_03" rsc-role="Started" with-rsc="SAPHana_HN1_03-clone" with-rsc-role="Master"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="build-resource-defaults">
        <nvpair name="resource-stickiness" value="1000" id="build-resource-defaults-resource-stickiness"/>
        <nvpair name="migration-threshold" value="5000" id="build-resource-defaults-migration-threshold"/>
        <nvpair name="priority" value="1" id="build-resource-defaults-priority"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="hn1-db-0" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-SAPHana_HN1_03" name="master-SAPHana_HN1_03" value="150"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="hn1-db-1" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-SAPHana_HN1_03" name="master-SAPHana_HN1_03" value="100"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
