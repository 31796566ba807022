<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="mysql" id="cib-bootstrap-options-cluster-name"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alice"/>
      <node id="2" uname="bob"/>
    </nodes>
    <resources>
      <primitive id="st_alice" class="stonith" type="external/ipmi">
        <instance_attributes id="st_alice-instance_attributes">
          <nvpair name="hostname" value="alice" id="st_alice-instance_attributes-hostname"/>
          <nvpair name="ipaddr" value="203.0.113.11" id="st_alice-instance_attributes-ipaddr"/>
          <nvpair name="userid" value="stonith" id="st_alice-instance_attributes-userid"/>
          <nvpair name="passwd" value="example" id="st_alice-instance_attributes-passwd"/>
          <nvpair name="interface" value="lanplus" id="st_alice-instance_attributes-interface"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="1800" timeout="30" id="st_alice-monitor-1800"/>
        </operations>
      </primitive>
      <primitive id="st_bob" class="stonith" type="external/ipmi">
        <instance_attributes id="st_bob-instance_attributes">
          <nvpair name="hostname" value="bob" id="st_bob-instance_attributes-hostname"/>
          <nvpair name="ipaddr" value="203.0.113.12" id="st_bob-instance_attributes-ipaddr"/>
          <nvpair name="userid" value="stonith" id="st_bob-instance_attributes-userid"/>
          <nvpair name="passwd" value="example" id="st_bob-instance_attributes-passwd"/>
          <nvpair name="interface" value="lanplus" id="st_bob-instance_attributes-interface"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="1800" timeout="30" id="st_bob-monitor-1800"/>
        </operations>
      </primitive>
      <group id="mysql">
        <primitive id="fs_mysql" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="fs_mysql-instance_attributes">
            <nvpair name="device" value="/dev/drbd/by-res/mysql/0" id="fs_mysql-instance_attributes-device"/>
            <nvpair name="directory" value="/var/lib/mysql" id="fs_mysql-instance_attributes-directory"/>
            <nvpair name="fstype" value="ext3" id="fs_mysql-instance_attributes-fstype"/>
          </instance_attributes>
        </primitive>
        <primitive id="ip_mysql" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="ip_mysql-instance_attributes">
            <nvpair name="ip" value="192.0.2.70" id="ip_mysql-instance_attributes-ip"/>
            <nvpair name="nic" value="eth0" id="ip_mysql-instance_attributes-nic"/>
          </instance_attributes>
        </primitive>
        <primitive id="mysqld" class="lsb" type="mysqld"/>
      </group>
      <master id="ms_drbd_mysql">
        <meta_attributes id="ms_drbd_mysql-meta_attributes">
          <nvpair name="master-max" value="1" id="ms_drbd_mysql-meta_attributes-master-max"/>
          <nvpair name="master-node-max" value="1" id="ms_drbd_mysql-meta_attributes-master-node-max"/>
          <nvpair name="clone-max" value="2" id="ms_drbd_mysql-meta_attributes-clone-max"/>
          <nvpair name="clone-node-max" value="1" id="ms_drbd_mysql-meta_attributes-clone-node-max"/>
          <nvpair name="notify" value="true" id="ms_drbd_mysql-meta_attributes-notify"/>
        </meta_attributes>
        <primitive id="drbd_mysql" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="drbd_mysql-instance_attributes">
            <nvpair name="drbd_resource" value="mysql" id="drbd_mysql-instance_attributes-drbd_resource"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="29s" role="Master" id="drbd_mysql-monitor-29s"/>
            <op name="monitor" interval="31s" role="Slave" id="drbd_mysql-monitor-31s"/>
          </operations>
        </primitive>
      </master>
      <clone id="cl_ping">
        <meta_attributes id="cl_ping-meta_attributes">
          <nvpair name="interleave" value="true" id="cl_ping-meta_attributes-interleave"/>
        </meta_attributes>
        <primitive id="p_ping" class="ocf" provider="pacemaker" type="ping">
          <instance_attributes id="p_ping-instance_attributes">
            <nvpair name="host_list" value="192.0.2.1 192.0.2.2" id="p_ping-instance_attributes-host_list"/>
            <nvpair name="multiplier" value="1000" id="p_ping-instance_attributes-multiplier"/>
            <nvpair name="dampen" value="5s" id="p_ping-instance_attributes-dampen"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="15s" timeout="60s" id="p_ping-monitor-15s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="l_st_alice" rsc="st_alice" score="-INFINITY" node="alice"/>
      <rsc_location id="l_st_bob" rsc="st_bob" score="-INFINITY" node="bob"/>
      <rsc_location id="drbd_on_connected" rsc="ms_drbd_mysql">
        <rule role="Master" score="-INFINITY" boolean-op="or" id="drbd_on_connected-rule">
          <expression operation="not_defined" attribute="pingd" id="drbd_on_connected-rule-expression"/>
          <expression operation="lte" attribute="pingd" type="number" value="0" id="drbd_on_connected-rule-expression-0"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="mysql_on_drbd" score="INFINITY" rsc="mysql" with-rsc="ms_drbd_mysql" with-rsc-role="Master"/>
      <rsc_order id="mysql_after_drbd" kind="Mandatory" first="ms_drbd_mysql" first-action="promote" then="mysql" then-action="start"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="200" id="rsc-options-resource-stickiness"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="alice" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-drbd_mysql" name="master-drbd_mysql" value="10000"/>
          <nvpair id="status-1-pingd" name="pingd" value="2000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="bob" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-drbd_mysql" name="master-drbd_mysql" value="10000"/>
          <nvpair id="status-2-pingd" name="pingd" value="2000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
