<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="cluster_io1_2" id="cib-bootstrap-options-cluster-name"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="io1"/>
      <node id="2" uname="io2"/>
    </nodes>
    <resources>
      <primitive id="io1-ipmi" class="stonith" type="fence_ipmilan">
        <instance_attributes id="io1-ipmi-instance_attributes">
          <nvpair name="ipaddr" value="203.0.113.11" id="io1-ipmi-instance_attributes-ipaddr"/>
          <nvpair name="lanplus" value="true" id="io1-ipmi-instance_attributes-lanplus"/>
          <nvpair name="login" value="admin" id="io1-ipmi-instance_attributes-login"/>
          <nvpair name="passwd" value="example" id="io1-ipmi-instance_attributes-passwd"/>
          <nvpair name="pcmk_host_list" value="io1" id="io1-ipmi-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="io1-ipmi-monitor-60s"/>
        </operations>
      </primitive>
      <primitive id="io2-ipmi" class="stonith" type="fence_ipmilan">
        <instance_attributes id="io2-ipmi-instance_attributes">
          <nvpair name="ipaddr" value="203.0.113.12" id="io2-ipmi-instance_attributes-ipaddr"/>
          <nvpair name="lanplus" value="true" id="io2-ipmi-instance_attributes-lanplus"/>
          <nvpair name="login" value="admin" id="io2-ipmi-instance_attributes-login"/>
          <nvpair name="passwd" value="example" id="io2-ipmi-instance_attributes-passwd"/>
          <nvpair name="pcmk_host_list" value="io2" id="io2-ipmi-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="io2-ipmi-monitor-60s"/>
        </operations>
      </primitive>
      <group id="group-fs00-mgt">
        <primitive id="zfs-mgtpool" class="ocf" provider="heartbeat" type="ZFS">
          <instance_attributes id="zfs-mgtpool-instance_attributes">
            <nvpair name="pool" value="mgtpool" id="zfs-mgtpool-instance_attributes-pool"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="5s" timeout="30s" id="zfs-mgtpool-monitor-5s"/>
            <op name="start" interval="0s" timeout="60s" id="zfs-mgtpool-start-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="zfs-mgtpool-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="fs00-mgt" class="ocf" provider="lustre" type="Lustre">
          <instance_attributes id="fs00-mgt-instance_attributes">
            <nvpair name="target" value="mgtpool/mgt" id="fs00-mgt-instance_attributes-target"/>
            <nvpair name="mountpoint" value="/fs00/mgt" id="fs00-mgt-instance_attributes-mountpoint"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20s" timeout="300s" id="fs00-mgt-monitor-20s"/>
            <op name="start" interval="0s" timeout="300s" id="fs00-mgt-start-0s"/>
            <op name="stop" interval="0s" timeout="300s" id="fs00-mgt-stop-0s"/>
          </operations>
        </primitive>
      </group>
      <group id="group-fs00-mdt0000">
        <primitive id="zfs-mdtpool" class="ocf" provider="heartbeat" type="ZFS">
          <instance_attributes id="zfs-mdtpool-instance_attributes">
            <nvpair name="pool" value="mdtpool" id="zfs-mdtpool-instance_attributes-pool"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="5s" timeout="30s" id="zfs-mdtpool-monitor-5s"/>
            <op name="start" interval="0s" timeout="60s" id="zfs-mdtpool-start-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="zfs-mdtpool-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="fs00-mdt0000" class="ocf" provider="lustre" type="Lustre">
          <instance_attributes id="fs00-mdt0000-instance_attributes">
            <nvpair name="target" value="mdtpool/mdt0000" id="fs00-mdt0000-instance_attributes-target"/>
            <nvpair name="mountpoint" value="/fs00/mdt0000" id="fs00-mdt0000-instance_attributes-mountpoint"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20s" timeout="300s" id="fs00-mdt0000-monitor-20s"/>
            <op name="start" interval="0s" timeout="300s" id="fs00-mdt0000-start-0s"/>
            <op name="stop" interval="0s" timeout="300s" id="fs00-mdt0000-stop-0s"/>
          </operations>
        </primitive>
      </group>
      <clone id="healthLNET-clone">
        <primitive id="healthLNET" class="ocf" provider="lustre" type="healthLNET">
          <instance_attributes id="healthLNET-instance_attributes">
            <nvpair name="lctl" value="true" id="healthLNET-instance_attributes-lctl"/>
            <nvpair name="multiplier" value="1001" id="healthLNET-instance_attributes-multiplier"/>
            <nvpair name="device" value="enp0s3" id="healthLNET-instance_attributes-device"/>
            <nvpair name="host_list" value="192.0.2.13@tcp 192.0.2.14@tcp" id="healthLNET-instance_attributes-host_list"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20s" timeout="300s" id="healthLNET-monitor-20s"/>
            <op name="start" interval="0s" timeout="300s" id="healthLNET-start-0s"/>
            <op name="stop" interval="0s" timeout="300s" id="healthLNET-stop-0s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="healthLUSTRE-clone">
        <primitive id="healthLUSTRE" class="ocf" provider="lustre" type="healthLUSTRE">
          <operations>
            <op name="monitor" interval="10s" timeout="60s" id="healthLUSTRE-monitor-10s"/>
            <op name="start" interval="0s" timeout="60s" id="healthLUSTRE-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="healthLUSTRE-stop-0s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="colocation-fs00-mgt-zfs-mgtpool-INFINITY" score="INFINITY" rsc="fs00-mgt" with-rsc="zfs-mgtpool"/>
      <rsc_order id="order-zfs-mgtpool-fs00-mgt-mandatory" first="zfs-mgtpool" first-action="start" then="fs00-mgt" then-action="start"/>
      <rsc_location id="location-zfs-mgtpool-io1-100" rsc="zfs-mgtpool" score="100" node="io1"/>
      <rsc_location id="location-zfs-mgtpool-io2-50" rsc="zfs-mgtpool" score="50" node="io2"/>
      <rsc_location id="location-zfs-mgtpool" rsc="zfs-mgtpool">
        <rule score="-INFINITY" boolean-op="or" id="location-zfs-mgtpool-rule">
          <expression operation="lte" attribute="pingd" value="0" id="location-zfs-mgtpool-rule-expression"/>
          <expression operation="not_defined" attribute="pingd" id="location-zfs-mgtpool-rule-expression-0"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-zfs-mgtpool-1" rsc="zfs-mgtpool">
        <rule score="-INFINITY" boolean-op="or" id="location-zfs-mgtpool-1-rule">
          <expression operation="lte" attribute="lustred" value="0" id="location-zfs-mgtpool-1-rule-expression"/>
          <expression operation="not_defined" attribute="lustred" id="location-zfs-mgtpool-1-rule-expression-0"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-fs00-mgt-io1-100" rsc="fs00-mgt" score="100" node="io1"/>
      <rsc_location id="location-fs00-mgt-io2-50" rsc="fs00-mgt" score="50" node="io2"/>
      <rsc_location id="location-fs00-mgt" rsc="fs00-mgt">
        <rule score="-INFINITY" boolean-op="or" id="location-fs00-mgt-rule">
          <expression operation="lte" attribute="pingd" value="0" id="location-fs00-mgt-rule-expression"/>
          <expression operation="not_defined" attribute="pingd" id="location-fs00-mgt-rule-expression-0"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-fs00-mgt-1" rsc="fs00-mgt">
        <rule score="-INFINITY" boolean-op="or" id="location-fs00-mgt-1-rule">
          <expression operation="lte" attribute="lustred" value="0" id="location-fs00-mgt-1-rule-expression"/>
          <expression operation="not_defined" attribute="lustred" id="location-fs00-mgt-1-rule-expression-0"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="colocation-fs00-mdt0000-zfs-mdtpool-INFINITY" score="INFINITY" rsc="fs00-mdt0000" with-rsc="zfs-mdtpool"/>
      <rsc_order id="order-zfs-mdtpool-fs00-mdt0000-mandatory" first="zfs-mdtpool" first-action="start" then="fs00-mdt0000" then-action="start"/>
      <rsc_location id="location-zfs-mdtpool-io2-100" rsc="zfs-mdtpool" score="100" node="io2"/>
      <rsc_location id="location-zfs-mdtpool-io1-50" rsc="zfs-mdtpool" score="50" node="io1"/>
      <rsc_location id="location-zfs-mdtpool" rsc="zfs-mdtpool">
        <rule score="-INFINITY" boolean-op="or" id="location-zfs-mdtpool-rule">
          <expression operation="lte" attribute="pingd" value="0" id="location-zfs-mdtpool-rule-expression"/>
          <expression operation="not_defined" attribute="pingd" id="location-zfs-mdtpool-rule-expression-0"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-zfs-mdtpool-1" rsc="zfs-mdtpool">
        <rule score="-INFINITY" boolean-op="or" id="location-zfs-mdtpool-1-rule">
          <expression operation="lte" attribute="lustred" value="0" id="location-zfs-mdtpool-1-rule-expression"/>
          <expression operation="not_defined" attribute="lustred" id="location-zfs-mdtpool-1-rule-expression-0"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-fs00-mdt0000-io2-100" rsc="fs00-mdt0000" score="100" node="io2"/>
      <rsc_location id="location-fs00-mdt0000-io1-50" rsc="fs00-mdt0000" score="50" node="io1"/>
      <rsc_location id="location-fs00-mdt0000" rsc="fs00-mdt0000">
        <rule score="-INFINITY" boolean-op="or" id="location-fs00-mdt0000-rule">
          <expression operation="lte" attribute="pingd" value="0" id="location-fs00-mdt0000-rule-expression"/>
          <expression operation="not_defined" attribute="pingd" id="location-fs00-mdt0000-rule-expression-0"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-fs00-mdt0000-1" rsc="fs00-mdt0000">
        <rule score="-INFINITY" boolean-op="or" id="location-fs00-mdt0000-1-rule">
          <expression operation="lte" attribute="lustred" value="0" id="location-fs00-mdt0000-1-rule-expression"/>
          <expression operation="not_defined" attribute="lustred" id="location-fs00-mdt0000-1-rule-expression-0"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="io1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-pingd" name="pingd" value="2002"/>
          <nvpair id="status-1-lustred" name="lustred" value="1"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="io2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-pingd" name="pingd" value="2002"/>
          <nvpair id="status-2-lustred" name="lustred" value="1"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
