<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="true" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="3nodes" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="stonith-enabled" value="true" id="cib-bootstrap-options-stonith-enabled"/>
        <nvpair name="stonith-timeout" value="150" id="cib-bootstrap-options-stonith-timeout"/>
        <nvpair name="stonith-watchdog-timeout" value="10" id="cib-bootstrap-options-stonith-watchdog-timeout"/>
        <nvpair name="placement-strategy" value="balanced" id="cib-bootstrap-options-placement-strategy"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="sapcs01"/>
      <node id="2" uname="sapcs02"/>
      <node id="3" uname="sapcs03"/>
    </nodes>
    <resources>
      <group id="grp_EN2_ASCS00">
        <meta_attributes id="grp_EN2_ASCS00-meta_attributes">
          <nvpair name="resource-stickiness" value="3000" id="grp_EN2_ASCS00-meta_attributes-resource-stickiness"/>
        </meta_attributes>
        <primitive id="rsc_ip_EN2_ASCS00" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="rsc_ip_EN2_ASCS00-instance_attributes">
            <nvpair name="ip" value="192.0.2.70" id="rsc_ip_EN2_ASCS00-instance_attributes-ip"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10" timeout="20" id="rsc_ip_EN2_ASCS00-monitor-10"/>
          </operations>
        </primitive>
        <primitive id="rsc_SAPStartSrv_EN2_ASCS00" class="ocf" provider="suse" type="SAPStartSrv">
          <instance_attributes id="rsc_SAPStartSrv_EN2_ASCS00-instance_attributes">
            <nvpair name="InstanceName" value="EN2_ASCS00_sapen2as" id="rsc_SAPStartSrv_EN2_ASCS00-instance_attributes-InstanceName"/>
          </instance_attributes>
        </primitive>
        <primitive id="rsc_sap_EN2_ASCS00" class="ocf" provider="heartbeat" type="SAPInstance">
          <operations>
            <op name="monitor" interval="21" timeout="60" on-fail="restart" id="rsc_sap_EN2_ASCS00-monitor-21"/>
          </operations>
          <instance_attributes id="rsc_sap_EN2_ASCS00-instance_attributes">
            <nvpair name="InstanceName" value="EN2_ASCS00_sapen2as" id="rsc_sap_EN2_ASCS00-instance_attributes-InstanceName"/>
            <nvpair name="START_PROFILE" value="/usr/sap/EN2/SYS/profile/EN2_ASCS00_sapen2as" id="rsc_sap_EN2_ASCS00-instance_attributes-START_PROFILE"/>
            <nvpair name="AUTOMATIC_RECOVER" value="false" id="rsc_sap_EN2_ASCS00-instance_attributes-AUTOMATIC_RECOVER"/>
            <nvpair name="MINIMAL_PROBE" value="true" id="rsc_sap_EN2_ASCS00-instance_attributes-MINIMAL_PROBE"/>
          </instance_attributes>
          <meta_attributes id="rsc_sap_EN2_ASCS00-meta_attributes">
            <nvpair name="resource-stickiness" value="5000" id="rsc_sap_EN2_ASCS00-meta_attributes-resource-stickiness"/>
          </meta_attributes>
        </primitive>
      </group>
      <group id="grp_EN2_ERS10">
        <primitive id="rsc_ip_EN2_ERS10" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="rsc_ip_EN2_ERS10-instance_attributes">
            <nvpair name="ip" value="192.0.2.71" id="rsc_ip_EN2_ERS10-instance_attributes-ip"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10" timeout="20" id="rsc_ip_EN2_ERS10-monitor-10"/>
          </operations>
        </primitive>
        <primitive id="rsc_SAPStartSrv_EN2_ERS10" class="ocf" provider="suse" type="SAPStartSrv">
          <instance_attributes id="rsc_SAPStartSrv_EN2_ERS10-instance_attributes">
            <nvpair name="InstanceName" value="EN2_ERS10_sapen2er" id="rsc_SAPStartSrv_EN2_ERS10-instance_attributes-InstanceName"/>
          </instance_attributes>
        </primitive>
        <primitive id="rsc_sap_EN2_ERS10" class="ocf" provider="heartbeat" type="SAPInstance">
          <operations>
            <op name="monitor" interval="22" timeout="60" on-fail="restart" id="rsc_sap_EN2_ERS10-monitor-22"/>
          </operations>
          <instance_attributes id="rsc_sap_EN2_ERS10-instance_attributes">
            <nvpair name="InstanceName" value="EN2_ERS10_sapen2er" id="rsc_sap_EN2_ERS10-instance_attributes-InstanceName"/>
            <nvpair name="START_PROFILE" value="/usr/sap/EN2/SYS/profile/EN2_ERS10_sapen2er" id="rsc_sap_EN2_ERS10-instance_attributes-START_PROFILE"/>
            <nvpair name="AUTOMATIC_RECOVER" value="false" id="rsc_sap_EN2_ERS10-instance_attributes-AUTOMATIC_RECOVER"/>
            <nvpair name="MINIMAL_PROBE" value="true" id="rsc_sap_EN2_ERS10-instance_attributes-MINIMAL_PROBE"/>
            <nvpair name="IS_ERS" value="true" id="rsc_sap_EN2_ERS10-instance_attributes-IS_ERS"/>
          </instance_attributes>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="col_sap_EN2_separate" score="-5000" rsc="grp_EN2_ERS10" with-rsc="grp_EN2_ASCS00"/>
      <rsc_order id="ord_sap_EN2_ascs_first" kind="Optional" symmetrical="false" first="rsc_sap_EN2_ASCS00" first-action="start" then="rsc_sap_EN2_ERS10" then-action="stop"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="1" id="rsc-options-resource-stickiness"/>
        <nvpair name="migration-threshold" value="3" id="rsc-options-migration-threshold"/>
        <nvpair name="failure-timeout" value="86400" id="rsc-options-failure-timeout"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-options">
        <nvpair name="timeout" value="600" id="op-options-timeout"/>
        <nvpair name="record-pending" value="true" id="op-options-record-pending"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="sapcs01" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member"/>
    <node_state id="2" uname="sapcs02" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member"/>
    <node_state id="3" uname="sapcs03" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member"/>
  </status>
</cib>
