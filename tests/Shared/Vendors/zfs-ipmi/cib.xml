<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="zfs-cluster" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="no-quorum-policy" value="ignore" id="cib-bootstrap-options-no-quorum-policy"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ZFS-Node1"/>
      <node id="2" uname="ZFS-Node2"/>
    </nodes>
    <resources>
      <primitive id="fence-node1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node1-instance_attributes">
          <nvpair name="pcmk_host_list" value="ZFS-Node1" id="fence-node1-instance_attributes-pcmk_host_list"/>
          <nvpair name="ip" value="203.0.113.11" id="fence-node1-instance_attributes-ip"/>
          <nvpair name="username" value="fencer" id="fence-node1-instance_attributes-username"/>
          <nvpair name="password" value="example" id="fence-node1-instance_attributes-password"/>
          <nvpair name="lanplus" value="1" id="fence-node1-instance_attributes-lanplus"/>
          <nvpair name="delay" value="15" id="fence-node1-instance_attributes-delay"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-node1-monitor-60s"/>
        </operations>
      </primitive>
      <primitive id="fence-node2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node2-instance_attributes">
          <nvpair name="pcmk_host_list" value="ZFS-Node2" id="fence-node2-instance_attributes-pcmk_host_list"/>
          <nvpair name="ip" value="203.0.113.12" id="fence-node2-instance_attributes-ip"/>
          <nvpair name="username" value="fencer" id="fence-node2-instance_attributes-username"/>
          <nvpair name="password" value="example" id="fence-node2-instance_attributes-password"/>
          <nvpair name="lanplus" value="1" id="fence-node2-instance_attributes-lanplus"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-node2-monitor-60s"/>
        </operations>
      </primitive>
      <group id="group-vol1">
        <primitive id="vol1" class="ocf" provider="heartbeat" type="ZFS">
          <instance_attributes id="vol1-instance_attributes">
            <nvpair name="pool" value="vol1" id="vol1-instance_attributes-pool"/>
            <nvpair name="importargs" value="-d /dev/mapper/" id="vol1-instance_attributes-importargs"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="5s" timeout="30s" id="vol1-monitor-5s"/>
            <op name="start" interval="0s" timeout="90" id="vol1-start-0s"/>
            <op name="stop" interval="0s" timeout="90" id="vol1-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="vol1-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vol1-ip-instance_attributes">
            <nvpair name="ip" value="192.0.2.71" id="vol1-ip-instance_attributes-ip"/>
            <nvpair name="cidr_netmask" value="24" id="vol1-ip-instance_attributes-cidr_netmask"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="vol1-ip-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="vol1-ip-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="vol1-ip-stop-0s"/>
          </operations>
        </primitive>
      </group>
      <group id="group-vol2">
        <primitive id="vol2" class="ocf" provider="heartbeat" type="ZFS">
          <instance_attributes id="vol2-instance_attributes">
            <nvpair name="pool" value="vol2" id="vol2-instance_attributes-pool"/>
            <nvpair name="importargs" value="-d /dev/mapper/" id="vol2-instance_attributes-importargs"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="5s" timeout="30s" id="vol2-monitor-5s"/>
            <op name="start" interval="0s" timeout="90" id="vol2-start-0s"/>
            <op name="stop" interval="0s" timeout="90" id="vol2-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="vol2-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vol2-ip-instance_attributes">
            <nvpair name="ip" value="192.0.2.72" id="vol2-ip-instance_attributes-ip"/>
            <nvpair name="cidr_netmask" value="24" id="vol2-ip-instance_attributes-cidr_netmask"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="vol2-ip-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="vol2-ip-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="vol2-ip-stop-0s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="location-fence-node1-ZFS-Node1--INFINITY" rsc="fence-node1" score="-INFINITY" node="ZFS-Node1"/>
      <rsc_location id="location-group-vol1-ZFS-Node1-50" rsc="group-vol1" score="50" node="ZFS-Node1"/>
      <rsc_location id="location-fence-node2-ZFS-Node2--INFINITY" rsc="fence-node2" score="-INFINITY" node="ZFS-Node2"/>
      <rsc_location id="location-group-vol2-ZFS-Node2-50" rsc="group-vol2" score="50" node="ZFS-Node2"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-options">
        <nvpair name="resource-stickiness" value="100" id="rsc_defaults-options-resource-stickiness"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="ZFS-Node1" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member"/>
    <node_state id="2" uname="ZFS-Node2" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member"/>
  </status>
</cib>
