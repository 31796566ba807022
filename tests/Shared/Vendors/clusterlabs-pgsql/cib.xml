<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="pgsql" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="no-quorum-policy" value="ignore" id="cib-bootstrap-options-no-quorum-policy"/>
        <nvpair name="stonith-enabled" value="false" id="cib-bootstrap-options-stonith-enabled"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="node1-instance_attributes">
          <nvpair name="pgsql-data-status" value="LATEST" id="node1-instance_attributes-pgsql-data-status"/>
        </instance_attributes>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="node2-instance_attributes">
          <nvpair name="pgsql-data-status" value="STREAMING|SYNC" id="node2-instance_attributes-pgsql-data-status"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <group id="master-group">
        <primitive id="vip-master" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-master-instance_attributes">
            <nvpair name="ip" value="203.0.113.70" id="vip-master-instance_attributes-ip"/>
            <nvpair name="nic" value="eth0" id="vip-master-instance_attributes-nic"/>
            <nvpair name="cidr_netmask" value="24" id="vip-master-instance_attributes-cidr_netmask"/>
          </instance_attributes>
          <operations>
            <op name="start" timeout="60s" interval="0s" on-fail="restart" id="vip-master-start-0s"/>
            <op name="monitor" timeout="60s" interval="10s" on-fail="restart" id="vip-master-monitor-10s"/>
            <op name="stop" timeout="60s" interval="0s" on-fail="block" id="vip-master-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="vip-rep" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-rep-instance_attributes">
            <nvpair name="ip" value="198.51.100.70" id="vip-rep-instance_attributes-ip"/>
            <nvpair name="nic" value="eth2" id="vip-rep-instance_attributes-nic"/>
            <nvpair name="cidr_netmask" value="24" id="vip-rep-instance_attributes-cidr_netmask"/>
          </instance_attributes>
          <meta_attributes id="vip-rep-meta_attributes">
            <nvpair name="migration-threshold" value="0" id="vip-rep-meta_attributes-migration-threshold"/>
          </meta_attributes>
          <operations>
            <op name="start" timeout="60s" interval="0s" on-fail="stop" id="vip-rep-start-0s"/>
            <op name="monitor" timeout="60s" interval="10s" on-fail="restart" id="vip-rep-monitor-10s"/>
            <op name="stop" timeout="60s" interval="0s" on-fail="ignore" id="vip-rep-stop-0s"/>
          </operations>
        </primitive>
      </group>
      <master id="msPostgresql">
        <meta_attributes id="msPostgresql-meta_attributes">
          <nvpair name="master-max" value="1" id="msPostgresql-meta_attributes-master-max"/>
          <nvpair name="master-node-max" value="1" id="msPostgresql-meta_attributes-master-node-max"/>
          <nvpair name="clone-max" value="2" id="msPostgresql-meta_attributes-clone-max"/>
          <nvpair name="clone-node-max" value="1" id="msPostgresql-meta_attributes-clone-node-max"/>
          <nvpair name="notify" value="true" id="msPostgresql-meta_attributes-notify"/>
        </meta_attributes>
        <primitive id="pgsql" class="ocf" provider="heartbeat" type="pgsql">
          <instance_attributes id="pgsql-instance_attributes">
            <nvpair name="pgctl" value="/usr/bin/pg_ctl" id="pgsql-instance_attributes-pgctl"/>
            <nvpair name="psql" value="/usr/bin/psql" id="pgsql-instance_attributes-psql"/>
            <nvpair name="pgdata" value="/var/lib/pgsql/11/data/" id="pgsql-instance_attributes-pgdata"/>
            <nvpair name="rep_mode" value="sync" id="pgsql-instance_attributes-rep_mode"/>
            <nvpair name="node_list" value="node1 node2" id="pgsql-instance_attributes-node_list"/>
            <nvpair name="restore_command" value="cp /var/lib/pgsql/11/pg_archive/%f %p" id="pgsql-instance_attributes-restore_command"/>
            <nvpair name="primary_conninfo_opt" value="keepalives_idle=60 keepalives_interval=5 keepalives_count=5" id="pgsql-instance_attributes-primary_conninfo_opt"/>
            <nvpair name="master_ip" value="198.51.100.70" id="pgsql-instance_attributes-master_ip"/>
            <nvpair name="restart_on_promote" value="true" id="pgsql-instance_attributes-restart_on_promote"/>
          </instance_attributes>
          <operations>
            <op name="start" timeout="60s" interval="0s" on-fail="restart" id="pgsql-start-0s"/>
            <op name="monitor" timeout="60s" interval="4s" on-fail="restart" id="pgsql-monitor-4s"/>
            <op name="monitor" timeout="60s" interval="3s" on-fail="restart" role="Master" id="pgsql-monitor-3s"/>
            <op name="promote" timeout="60s" interval="0s" on-fail="restart" id="pgsql-promote-0s"/>
            <op name="demote" timeout="60s" interval="0s" on-fail="stop" id="pgsql-demote-0s"/>
            <op name="stop" timeout="60s" interval="0s" on-fail="block" id="pgsql-stop-0s"/>
            <op name="notify" timeout="60s" interval="0s" id="pgsql-notify-0s"/>
          </operations>
        </primitive>
      </master>
    </resources>
    <constraints>
      <rsc_colocation id="colocation-master-group-msPostgresql-INFINITY" score="INFINITY" rsc="master-group" rsc-role="Started" with-rsc="msPostgresql" with-rsc-role="Master"/>
      <rsc_order id="order-msPostgresql-master-group-INFINITY" kind="Mandatory" symmetrical="false" first="msPostgresql" first-action="promote" then="master-group" then-action="start"/>
      <rsc_order id="order-msPostgresql-master-group-0" kind="Optional" symmetrical="false" first="msPostgresql" first-action="demote" then="master-group" then-action="stop"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-options">
        <nvpair name="resource-stickiness" value="INFINITY" id="rsc_defaults-options-resource-stickiness"/>
        <nvpair name="migration-threshold" value="1" id="rsc_defaults-options-migration-threshold"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-pgsql" name="master-pgsql" value="1000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-pgsql" name="master-pgsql" value="100"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
