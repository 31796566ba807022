<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="SAPHanaSR">
        <nvpair name="hana_ha1_site_srHook_WDF" value="PRIM" id="SAPHanaSR-hana_ha1_site_srHook_WDF"/>
        <nvpair name="hana_ha1_site_srHook_ROT" value="SOK" id="SAPHanaSR-hana_ha1_site_srHook_ROT"/>
      </cluster_property_set>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="true" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="suse-ha" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="stonith-enabled" value="true" id="cib-bootstrap-options-stonith-enabled"/>
        <nvpair name="stonith-action" value="reboot" id="cib-bootstrap-options-stonith-action"/>
        <nvpair name="stonith-timeout" value="150s" id="cib-bootstrap-options-stonith-timeout"/>
        <nvpair name="last-lrm-refresh" value="1700000000" id="cib-bootstrap-options-last-lrm-refresh"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="suse01">
        <instance_attributes id="suse01-instance_attributes">
          <nvpair name="hana_ha1_vhost" value="suse01" id="suse01-instance_attributes-hana_ha1_vhost"/>
          <nvpair name="hana_ha1_site" value="WDF" id="suse01-instance_attributes-hana_ha1_site"/>
          <nvpair name="hana_ha1_srmode" value="sync" id="suse01-instance_attributes-hana_ha1_srmode"/>
          <nvpair name="hana_ha1_remoteHost" value="suse02" id="suse01-instance_attributes-hana_ha1_remoteHost"/>
          <nvpair name="lpa_ha1_lpt" value="1700000000" id="suse01-instance_attributes-lpa_ha1_lpt"/>
          <nvpair name="hana_ha1_op_mode" value="logreplay" id="suse01-instance_attributes-hana_ha1_op_mode"/>
        </instance_attributes>
      </node>
      <node id="2" uname="suse02">
        <instance_attributes id="suse02-instance_attributes">
          <nvpair name="hana_ha1_vhost" value="suse02" id="suse02-instance_attributes-hana_ha1_vhost"/>
          <nvpair name="hana_ha1_site" value="ROT" id="suse02-instance_attributes-hana_ha1_site"/>
          <nvpair name="hana_ha1_srmode" value="sync" id="suse02-instance_attributes-hana_ha1_srmode"/>
          <nvpair name="hana_ha1_remoteHost" value="suse01" id="suse02-instance_attributes-hana_ha1_remoteHost"/>
          <nvpair name="lpa_ha1_lpt" value="30" id="suse02-instance_attributes-lpa_ha1_lpt"/>
          <nvpair name="hana_ha1_op_mode" value="logreplay" id="suse02-instance_attributes-hana_ha1_op_mode"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc_ip_HA1_HDB10" class="ocf" provider="heartbeat" type="IPaddr2">
        <operations>
          <op name="monitor" interval="10" timeout="20" id="rsc_ip_HA1_HDB10-monitor-10"/>
        </operations>
        <instance_attributes id="rsc_ip_HA1_HDB10-instance_attributes">
          <nvpair name="ip" value="192.0.2.70" id="rsc_ip_HA1_HDB10-instance_attributes-ip"/>
        </instance_attributes>
      </primitive>
      <primitive id="stonith-sbd" class="stonith" type="external/sbd">
        <instance_attributes id="stonith-sbd-instance_attributes">
          <nvpair name="pcmk_delay_max" value="15" id="stonith-sbd-instance_attributes-pcmk_delay_max"/>
        </instance_attributes>
      </primitive>
      <master id="msl_SAPHana_HA1_HDB10">
        <meta_attributes id="msl_SAPHana_HA1_HDB10-meta_attributes">
          <nvpair name="clone-max" value="2" id="msl_SAPHana_HA1_HDB10-meta_attributes-clone-max"/>
          <nvpair name="clone-node-max" value="1" id="msl_SAPHana_HA1_HDB10-meta_attributes-clone-node-max"/>
          <nvpair name="interleave" value="true" id="msl_SAPHana_HA1_HDB10-meta_attributes-interleave"/>
        </meta_attributes>
        <primitive id="rsc_SAPHana_HA1_HDB10" class="ocf" provider="suse" type="SAPHana">
          <operations>
            <op name="start" interval="0" timeout="3600" id="rsc_SAPHana_HA1_HDB10-start-0"/>
            <op name="stop" interval="0" timeout="3600" id="rsc_SAPHana_HA1_HDB10-stop-0"/>
            <op name="promote" interval="0" timeout="3600" id="rsc_SAPHana_HA1_HDB10-promote-0"/>
            <op name="monitor" interval="60" role="Master" timeout="700" id="rsc_SAPHana_HA1_HDB10-monitor-60"/>
            <op name="monitor" interval="61" role="Slave" timeout="700" id="rsc_SAPHana_HA1_HDB10-monitor-61"/>
          </operations>
          <instance_attributes id="rsc_SAPHana_HA1_HDB10-instance_attributes">
            <nvpair name="SID" value="HA1" id="rsc_SAPHana_HA1_HDB10-instance_attributes-SID"/>
            <nvpair name="InstanceNumber" value="10" id="rsc_SAPHana_HA1_HDB10-instance_attributes-InstanceNumber"/>
            <nvpair name="PREFER_SITE_TAKEOVER" value="true" id="rsc_SAPHana_HA1_HDB10-instance_attributes-PREFER_SITE_TAKEOVER"/>
            <nvpair name="DUPLICATE_PRIMARY_TIMEOUT" value="7200" id="rsc_SAPHana_HA1_HDB10-instance_attributes-DUPLICATE_PRIMARY_TIMEOUT"/>
            <nvpair name="AUTOMATED_REGISTER" value="false" id="rsc_SAPHana_HA1_HDB10-instance_attributes-AUTOMATED_REGISTER"/>
          </instance_attributes>
        </primitive>
      </master>
      <clone id="cln_SAPHanaTopology_HA1_HDB10">
        <meta_attributes id="cln_SAPHanaTopology_HA1_HDB10-meta_attributes">
          <nvpair name="clone-node-max" value="1" id="cln_SAPHanaTopology_HA1_HDB10-meta_attributes-clone-node-max"/>
          <nvpair name="interleave" value="true" id="cln_SAPHanaTopology_HA1_HDB10-meta_attributes-interleave"/>
        </meta_attributes>
        <primitive id="rsc_SAPHanaTopology_HA1_HDB10" class="ocf" provider="suse" type="SAPHanaTopology">
          <operations>
            <op name="monitor" interval="10" timeout="300" id="rsc_SAPHanaTopology_HA1_HDB10-monitor-10"/>
            <op name="start" interval="0" timeout="300" id="rsc_SAPHanaTopology_HA1_HDB10-start-0"/>
            <op name="stop" interval="0" timeout="300" id="rsc_SAPHanaTopology_HA1_HDB10-stop-0"/>
          </operations>
          <instance_attributes id="rsc_SAPHanaTopology_HA1_HDB10-instance_attributes">
            <nvpair name="SID" value="HA1" id="rsc_SAPHanaTopology_HA1_HDB10-instance_attributes-SID"/>
            <nvpair name="InstanceNumber" value="10" id="rsc_SAPHanaTopology_HA1_HDB10-instance_attributes-InstanceNumber"/>
          </instance_attributes>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="col_saphana_ip_HA1_HDB10" score="2000" rsc="rsc_ip_HA1_HDB10" rsc-role="Started" with-rsc="msl_SAPHana_HA1_HDB10" with-rsc-role="Master"/>
      <rsc_order id="ord_SAPHana_HA1_HDB10" kind="Optional" first="cln_SAPHanaTopology_HA1_HDB10" then="msl_SAPHana_HA1_HDB10"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="1000" id="rsc-options-resource-stickiness"/>
        <nvpair name="migration-threshold" value="5000" id="rsc-options-migration-threshold"/>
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
    <node_state id="1" uname="suse01" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-rsc_SAPHana_HA1_HDB10" name="master-rsc_SAPHana_HA1_HDB10" value="150"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="suse02" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-rsc_SAPHana_HA1_HDB10" name="master-rsc_SAPHana_HA1_HDB10" value="100"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
