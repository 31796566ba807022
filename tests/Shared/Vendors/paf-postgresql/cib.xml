<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="cluster_pgsql" id="cib-bootstrap-options-cluster-name"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="srv1">
        <instance_attributes id="srv1-instance_attributes">
          <nvpair name="master-pgsqld" value="1001" id="srv1-instance_attributes-master-pgsqld"/>
        </instance_attributes>
      </node>
      <node id="2" uname="srv2">
        <instance_attributes id="srv2-instance_attributes">
          <nvpair name="master-pgsqld" value="1000" id="srv2-instance_attributes-master-pgsqld"/>
        </instance_attributes>
      </node>
      <node id="3" uname="srv3">
        <instance_attributes id="srv3-instance_attributes">
          <nvpair name="master-pgsqld" value="990" id="srv3-instance_attributes-master-pgsqld"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="fence_vm_srv1" class="stonith" type="fence_virsh">
        <instance_attributes id="fence_vm_srv1-instance_attributes">
          <nvpair name="pcmk_host_check" value="static-list" id="fence_vm_srv1-instance_attributes-pcmk_host_check"/>
          <nvpair name="pcmk_host_list" value="srv1" id="fence_vm_srv1-instance_attributes-pcmk_host_list"/>
          <nvpair name="ipaddr" value="192.0.2.1" id="fence_vm_srv1-instance_attributes-ipaddr"/>
          <nvpair name="login" value="fencer" id="fence_vm_srv1-instance_attributes-login"/>
          <nvpair name="port" value="srv1-d9" id="fence_vm_srv1-instance_attributes-port"/>
          <nvpair name="action" value="off" id="fence_vm_srv1-instance_attributes-action"/>
          <nvpair name="identity_file" value="/root/.ssh/id_rsa" id="fence_vm_srv1-instance_attributes-identity_file"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence_vm_srv1-monitor-60s"/>
        </operations>
      </primitive>
      <primitive id="fence_vm_srv2" class="stonith" type="fence_virsh">
        <instance_attributes id="fence_vm_srv2-instance_attributes">
          <nvpair name="pcmk_host_check" value="static-list" id="fence_vm_srv2-instance_attributes-pcmk_host_check"/>
          <nvpair name="pcmk_host_list" value="srv2" id="fence_vm_srv2-instance_attributes-pcmk_host_list"/>
          <nvpair name="ipaddr" value="192.0.2.1" id="fence_vm_srv2-instance_attributes-ipaddr"/>
          <nvpair name="login" value="fencer" id="fence_vm_srv2-instance_attributes-login"/>
          <nvpair name="port" value="srv2-d9" id="fence_vm_srv2-instance_attributes-port"/>
          <nvpair name="action" value="off" id="fence_vm_srv2-instance_attributes-action"/>
          <nvpair name="identity_file" value="/root/.ssh/id_rsa" id="fence_vm_srv2-instance_attributes-identity_file"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence_vm_srv2-monitor-60s"/>
        </operations>
      </primitive>
      <primitive id="fence_vm_srv3" class="stonith" type="fence_virsh">
        <instance_attributes id="fence_vm_srv3-instance_attributes">
          <nvpair name="pcmk_host_check" value="static-list" id="fence_vm_srv3-instance_attributes-pcmk_host_check"/>
          <nvpair name="pcmk_host_list" value="srv3" id="fence_vm_srv3-instance_attributes-pcmk_host_list"/>
          <nvpair name="ipaddr" value="192.0.2.1" id="fence_vm_srv3-instance_attributes-ipaddr"/>
          <nvpair name="login" value="fencer" id="fence_vm_srv3-instance_attributes-login"/>
          <nvpair name="port" value="srv3-d9" id="fence_vm_srv3-instance_attributes-port"/>
          <nvpair name="action" value="off" id="fence_vm_srv3-instance_attributes-action"/>
          <nvpair name="identity_file" value="/root/.ssh/id_rsa" id="fence_vm_srv3-instance_attributes-identity_file"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence_vm_srv3-monitor-60s"/>
        </operations>
      </primitive>
      <primitive id="pgsql-master-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="pgsql-master-ip-instance_attributes">
          <nvpair name="ip" value="192.0.2.50" id="pgsql-master-ip-instance_attributes-ip"/>
          <nvpair name="cidr_netmask" value="24" id="pgsql-master-ip-instance_attributes-cidr_netmask"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="20s" id="pgsql-master-ip-monitor-10s"/>
          <op name="start" interval="0s" timeout="20s" id="pgsql-master-ip-start-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="pgsql-master-ip-stop-0s"/>
        </operations>
      </primitive>
      <master id="pgsql-ha">
        <meta_attributes id="pgsql-ha-meta_attributes">
          <nvpair name="notify" value="true" id="pgsql-ha-meta_attributes-notify"/>
        </meta_attributes>
        <primitive id="pgsqld" class="ocf" provider="heartbeat" type="pgsqlms">
          <instance_attributes id="pgsqld-instance_attributes">
            <nvpair name="bindir" value="/usr/lib/postgresql/15/bin" id="pgsqld-instance_attributes-bindir"/>
            <nvpair name="pgdata" value="/etc/postgresql/15/main" id="pgsqld-instance_attributes-pgdata"/>
            <nvpair name="datadir" value="/var/lib/postgresql/15/main" id="pgsqld-instance_attributes-datadir"/>
            <nvpair name="pghost" value="/var/run/postgresql" id="pgsqld-instance_attributes-pghost"/>
          </instance_attributes>
          <operations>
            <op name="start" interval="0s" timeout="60s" id="pgsqld-start-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="pgsqld-stop-0s"/>
            <op name="promote" interval="0s" timeout="30s" id="pgsqld-promote-0s"/>
            <op name="demote" interval="0s" timeout="120s" id="pgsqld-demote-0s"/>
            <op name="monitor" interval="15s" timeout="10s" role="Master" id="pgsqld-monitor-15s"/>
            <op name="monitor" interval="16s" timeout="10s" role="Slave" id="pgsqld-monitor-16s"/>
            <op name="notify" interval="0s" timeout="60s" id="pgsqld-notify-0s"/>
            <op name="methods" interval="0s" timeout="5" id="pgsqld-methods-0s"/>
            <op name="reload" interval="0s" timeout="20" id="pgsqld-reload-0s"/>
          </operations>
        </primitive>
      </master>
    </resources>
    <constraints>
      <rsc_location id="location-fence_vm_srv1-srv1--INFINITY" rsc="fence_vm_srv1" score="-INFINITY" node="srv1"/>
      <rsc_location id="location-fence_vm_srv2-srv2--INFINITY" rsc="fence_vm_srv2" score="-INFINITY" node="srv2"/>
      <rsc_location id="location-fence_vm_srv3-srv3--INFINITY" rsc="fence_vm_srv3" score="-INFINITY" node="srv3"/>
      <rsc_colocation id="colocation-pgsql-master-ip-pgsql-ha-INFINITY" score="INFINITY" rsc="pgsql-master-ip" rsc-role="Started" with-rsc="pgsql-ha" with-rsc-role="Master"/>
      <rsc_order id="order-pgsql-ha-pgsql-master-ip-Mandatory" kind="Mandatory" symmetrical="false" first="pgsql-ha" first-action="promote" then="pgsql-master-ip" then-action="start"/>
      <rsc_order id="order-pgsql-ha-pgsql-master-ip-Mandatory-1" kind="Mandatory" symmetrical="false" first="pgsql-ha" first-action="demote" then="pgsql-master-ip" then-action="stop"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-options">
        <nvpair name="migration-threshold" value="5" id="rsc_defaults-options-migration-threshold"/>
        <nvpair name="resource-stickiness" value="10" id="rsc_defaults-options-resource-stickiness"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="srv1" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member"/>
    <node_state id="2" uname="srv2" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member"/>
    <node_state id="3" uname="srv3" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member"/>
  </status>
</cib>
