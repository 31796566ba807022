<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="my_cluster" id="cib-bootstrap-options-cluster-name"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="z1.example.com"/>
      <node id="2" uname="z2.example.com"/>
    </nodes>
    <resources>
      <primitive id="myapc" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="myapc-instance_attributes">
          <nvpair name="ipaddr" value="zapc.example.com" id="myapc-instance_attributes-ipaddr"/>
          <nvpair name="pcmk_host_map" value="z1.example.com:1;z2.example.com:2" id="myapc-instance_attributes-pcmk_host_map"/>
          <nvpair name="login" value="apc" id="myapc-instance_attributes-login"/>
          <nvpair name="passwd" value="example" id="myapc-instance_attributes-passwd"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="myapc-monitor-60s"/>
        </operations>
      </primitive>
      <primitive id="kdump" class="stonith" type="fence_kdump">
        <instance_attributes id="kdump-instance_attributes">
          <nvpair name="pcmk_reboot_action" value="off" id="kdump-instance_attributes-pcmk_reboot_action"/>
          <nvpair name="pcmk_host_list" value="z1.example.com z2.example.com" id="kdump-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="kdump-monitor-60s"/>
        </operations>
      </primitive>
      <group id="apachegroup">
        <primitive id="my_lvm" class="ocf" provider="heartbeat" type="LVM-activate">
          <instance_attributes id="my_lvm-instance_attributes">
            <nvpair name="vgname" value="my_vg" id="my_lvm-instance_attributes-vgname"/>
            <nvpair name="vg_access_mode" value="system_id" id="my_lvm-instance_attributes-vg_access_mode"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="30s" timeout="90s" id="my_lvm-monitor-30s"/>
            <op name="start" interval="0s" timeout="90s" id="my_lvm-start-0s"/>
            <op name="stop" interval="0s" timeout="90s" id="my_lvm-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="my_fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="my_fs-instance_attributes">
            <nvpair name="device" value="/dev/my_vg/my_lv" id="my_fs-instance_attributes-device"/>
            <nvpair name="directory" value="/var/www" id="my_fs-instance_attributes-directory"/>
            <nvpair name="fstype" value="xfs" id="my_fs-instance_attributes-fstype"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20s" timeout="40s" id="my_fs-monitor-20s"/>
            <op name="start" interval="0s" timeout="60s" id="my_fs-start-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="my_fs-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="VirtualIP" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="VirtualIP-instance_attributes">
            <nvpair name="ip" value="198.51.100.3" id="VirtualIP-instance_attributes-ip"/>
            <nvpair name="cidr_netmask" value="24" id="VirtualIP-instance_attributes-cidr_netmask"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="VirtualIP-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="VirtualIP-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="VirtualIP-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="Website" class="ocf" provider="heartbeat" type="apache">
          <instance_attributes id="Website-instance_attributes">
            <nvpair name="configfile" value="/etc/httpd/conf/httpd.conf" id="Website-instance_attributes-configfile"/>
            <nvpair name="statusurl" value="http://127.0.0.1/server-status" id="Website-instance_attributes-statusurl"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="Website-monitor-10s"/>
            <op name="start" interval="0s" timeout="40s" id="Website-start-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="Website-stop-0s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints/>
    <fencing-topology>
      <fencing-level target="z1.example.com" index="1" devices="kdump" id="fencing"/>
      <fencing-level target="z1.example.com" index="2" devices="myapc" id="fencing-0"/>
      <fencing-level target="z2.example.com" index="1" devices="kdump" id="fencing-1"/>
      <fencing-level target="z2.example.com" index="2" devices="myapc" id="fencing-2"/>
    </fencing-topology>
    <rsc_defaults>
      <meta_attributes id="build-resource-defaults">
        <nvpair name="resource-stickiness" value="1" id="build-resource-defaults-resource-stickiness"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="z1.example.com" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member"/>
    <node_state id="2" uname="z2.example.com" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member"/>
  </status>
</cib>
