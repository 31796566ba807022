<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="nw1-azr" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="concurrent-fencing" value="true" id="cib-bootstrap-options-concurrent-fencing"/>
        <nvpair name="stonith-timeout" value="900" id="cib-bootstrap-options-stonith-timeout"/>
        <nvpair name="stonith-enabled" value="true" id="cib-bootstrap-options-stonith-enabled"/>
        <nvpair name="maintenance-mode" value="false" id="cib-bootstrap-options-maintenance-mode"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="nw1-cl-0"/>
      <node id="2" uname="nw1-cl-1"/>
    </nodes>
    <resources>
      <primitive id="rsc_st_azure" class="stonith" type="fence_azure_arm">
        <instance_attributes id="rsc_st_azure-instance_attributes">
          <nvpair name="msi" value="true" id="rsc_st_azure-instance_attributes-msi"/>
          <nvpair name="resourceGroup" value="example-group" id="rsc_st_azure-instance_attributes-resourceGroup"/>
          <nvpair name="subscriptionId" value="00000000-0000-0000-0000-000000000000" id="rsc_st_azure-instance_attributes-subscriptionId"/>
          <nvpair name="pcmk_host_map" value="nw1-cl-0:nw1-cl-0-vm;nw1-cl-1:nw1-cl-1-vm" id="rsc_st_azure-instance_attributes-pcmk_host_map"/>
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
      <group id="g-NW1_ASCS">
        <meta_attributes id="g-NW1_ASCS-meta_attributes">
          <nvpair name="resource-stickiness" value="3000" id="g-NW1_ASCS-meta_attributes-resource-stickiness"/>
        </meta_attributes>
        <primitive id="fs_NW1_ASCS" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="fs_NW1_ASCS-instance_attributes">
            <nvpair name="device" value="glust-0:/NW1-ascs" id="fs_NW1_ASCS-instance_attributes-device"/>
            <nvpair name="directory" value="/usr/sap/NW1/ASCS00" id="fs_NW1_ASCS-instance_attributes-directory"/>
            <nvpair name="fstype" value="glusterfs" id="fs_NW1_ASCS-instance_attributes-fstype"/>
            <nvpair name="options" value="backup-volfile-servers=glust-1:glust-2" id="fs_NW1_ASCS-instance_attributes-options"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20s" timeout="40s" id="fs_NW1_ASCS-monitor-20s"/>
            <op name="start" interval="0s" timeout="60s" id="fs_NW1_ASCS-start-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="fs_NW1_ASCS-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="vip_NW1_ASCS" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip_NW1_ASCS-instance_attributes">
            <nvpair name="ip" value="192.0.2.70" id="vip_NW1_ASCS-instance_attributes-ip"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="vip_NW1_ASCS-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="vip_NW1_ASCS-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="vip_NW1_ASCS-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="nc_NW1_ASCS" class="ocf" provider="heartbeat" type="azure-lb">
          <instance_attributes id="nc_NW1_ASCS-instance_attributes">
            <nvpair name="port" value="62000" id="nc_NW1_ASCS-instance_attributes-port"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="nc_NW1_ASCS-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="nc_NW1_ASCS-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="nc_NW1_ASCS-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="rsc_sap_NW1_ASCS00" class="ocf" provider="heartbeat" type="SAPInstance">
          <instance_attributes id="rsc_sap_NW1_ASCS00-instance_attributes">
            <nvpair name="InstanceName" value="NW1_ASCS00_nw1-ascs" id="rsc_sap_NW1_ASCS00-instance_attributes-InstanceName"/>
            <nvpair name="START_PROFILE" value="/sapmnt/NW1/profile/NW1_ASCS00_nw1-ascs" id="rsc_sap_NW1_ASCS00-instance_attributes-START_PROFILE"/>
            <nvpair name="AUTOMATIC_RECOVER" value="false" id="rsc_sap_NW1_ASCS00-instance_attributes-AUTOMATIC_RECOVER"/>
          </instance_attributes>
          <meta_attributes id="rsc_sap_NW1_ASCS00-meta_attributes">
            <nvpair name="resource-stickiness" value="5000" id="rsc_sap_NW1_ASCS00-meta_attributes-resource-stickiness"/>
            <nvpair name="migration-threshold" value="1" id="rsc_sap_NW1_ASCS00-meta_attributes-migration-threshold"/>
            <nvpair name="failure-timeout" value="60" id="rsc_sap_NW1_ASCS00-meta_attributes-failure-timeout"/>
          </meta_attributes>
          <operations>
            <op name="monitor" interval="20" on-fail="restart" timeout="60" id="rsc_sap_NW1_ASCS00-monitor-20"/>
            <op name="start" interval="0" timeout="600" id="rsc_sap_NW1_ASCS00-start-0"/>
            <op name="stop" interval="0" timeout="600" id="rsc_sap_NW1_ASCS00-stop-0"/>
            <op name="promote" interval="0s" timeout="320s" id="rsc_sap_NW1_ASCS00-promote-0s"/>
            <op name="demote" interval="0s" timeout="320s" id="rsc_sap_NW1_ASCS00-demote-0s"/>
            <op name="methods" interval="0s" timeout="5s" id="rsc_sap_NW1_ASCS00-methods-0s"/>
          </operations>
        </primitive>
      </group>
      <group id="g-NW1_AERS">
        <primitive id="fs_NW1_AERS" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="fs_NW1_AERS-instance_attributes">
            <nvpair name="device" value="glust-0:/NW1-aers" id="fs_NW1_AERS-instance_attributes-device"/>
            <nvpair name="directory" value="/usr/sap/NW1/ERS02" id="fs_NW1_AERS-instance_attributes-directory"/>
            <nvpair name="fstype" value="glusterfs" id="fs_NW1_AERS-instance_attributes-fstype"/>
            <nvpair name="options" value="backup-volfile-servers=glust-1:glust-2" id="fs_NW1_AERS-instance_attributes-options"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20s" timeout="40s" id="fs_NW1_AERS-monitor-20s"/>
            <op name="start" interval="0s" timeout="60s" id="fs_NW1_AERS-start-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="fs_NW1_AERS-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="vip_NW1_AERS" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip_NW1_AERS-instance_attributes">
            <nvpair name="ip" value="192.0.2.71" id="vip_NW1_AERS-instance_attributes-ip"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="vip_NW1_AERS-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="vip_NW1_AERS-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="vip_NW1_AERS-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="nc_NW1_AERS" class="ocf" provider="heartbeat" type="azure-lb">
          <instance_attributes id="nc_NW1_AERS-instance_attributes">
            <nvpair name="port" value="62102" id="nc_NW1_AERS-instance_attributes-port"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="nc_NW1_AERS-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="nc_NW1_AERS-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="nc_NW1_AERS-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="rsc_sap_NW1_ERS02" class="ocf" provider="heartbeat" type="SAPInstance">
          <instance_attributes id="rsc_sap_NW1_ERS02-instance_attributes">
            <nvpair name="InstanceName" value="NW1_ERS02_nw1-aers" id="rsc_sap_NW1_ERS02-instance_attributes-InstanceName"/>
            <nvpair name="START_PROFILE" value="/sapmnt/NW1/profile/NW1_ERS02_nw1-aers" id="rsc_sap_NW1_ERS02-instance_attributes-START_PROFILE"/>
            <nvpair name="AUTOMATIC_RECOVER" value="false" id="rsc_sap_NW1_ERS02-instance_attributes-AUTOMATIC_RECOVER"/>
            <nvpair name="IS_ERS" value="true" id="rsc_sap_NW1_ERS02-instance_attributes-IS_ERS"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20" on-fail="restart" timeout="60" id="rsc_sap_NW1_ERS02-monitor-20"/>
            <op name="start" interval="0" timeout="600" id="rsc_sap_NW1_ERS02-start-0"/>
            <op name="stop" interval="0" timeout="600" id="rsc_sap_NW1_ERS02-stop-0"/>
            <op name="promote" interval="0s" timeout="320s" id="rsc_sap_NW1_ERS02-promote-0s"/>
            <op name="demote" interval="0s" timeout="320s" id="rsc_sap_NW1_ERS02-demote-0s"/>
            <op name="methods" interval="0s" timeout="5s" id="rsc_sap_NW1_ERS02-methods-0s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_order id="order-g-NW1_ASCS-g-NW1_AERS-Optional" kind="Optional" symmetrical="false" first="g-NW1_ASCS" first-action="start" then="g-NW1_AERS" then-action="stop"/>
      <rsc_colocation id="colocation-g-NW1_AERS-g-NW1_ASCS--5000" score="-5000" rsc="g-NW1_AERS" with-rsc="g-NW1_ASCS"/>
      <rsc_location id="location-rsc_sap_NW1_ASCS00" rsc="rsc_sap_NW1_ASCS00">
        <rule score="2000" id="location-rsc_sap_NW1_ASCS00-rule">
          <expression operation="eq" attribute="runs_ers_NW1" value="1" id="location-rsc_sap_NW1_ASCS00-rule-expression"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="build-resource-defaults">
        <nvpair name="resource-stickiness" value="1" id="build-resource-defaults-resource-stickiness"/>
        <nvpair name="migration-threshold" value="3" id="build-resource-defaults-migration-threshold"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="nw1-cl-0" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="nw1-cl-1" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
