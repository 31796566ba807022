<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="my_cluster" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="no-quorum-policy" value="freeze" id="cib-bootstrap-options-no-quorum-policy"/>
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
      <clone id="locking-clone">
        <meta_attributes id="locking-clone-meta_attributes">
          <nvpair name="interleave" value="true" id="locking-clone-meta_attributes-interleave"/>
        </meta_attributes>
        <group id="locking">
          <primitive id="dlm" class="ocf" provider="pacemaker" type="controld">
            <operations>
              <op name="monitor" interval="30s" timeout="20s" on-fail="fence" id="dlm-monitor-30s"/>
              <op name="start" interval="0s" timeout="90s" id="dlm-start-0s"/>
              <op name="stop" interval="0s" timeout="100s" id="dlm-stop-0s"/>
            </operations>
          </primitive>
          <primitive id="lvmlockd" class="ocf" provider="heartbeat" type="lvmlockd">
            <operations>
              <op name="monitor" interval="30s" timeout="90s" on-fail="fence" id="lvmlockd-monitor-30s"/>
              <op name="start" interval="0s" timeout="90s" id="lvmlockd-start-0s"/>
              <op name="stop" interval="0s" timeout="90s" id="lvmlockd-stop-0s"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <clone id="shared_vg1-clone">
        <meta_attributes id="shared_vg1-clone-meta_attributes">
          <nvpair name="interleave" value="true" id="shared_vg1-clone-meta_attributes-interleave"/>
        </meta_attributes>
        <group id="shared_vg1">
          <primitive id="sharedlv1" class="ocf" provider="heartbeat" type="LVM-activate">
            <instance_attributes id="sharedlv1-instance_attributes">
              <nvpair name="lvname" value="shared_lv1" id="sharedlv1-instance_attributes-lvname"/>
              <nvpair name="vgname" value="shared_vg1" id="sharedlv1-instance_attributes-vgname"/>
              <nvpair name="activation_mode" value="shared" id="sharedlv1-instance_attributes-activation_mode"/>
              <nvpair name="vg_access_mode" value="lvmlockd" id="sharedlv1-instance_attributes-vg_access_mode"/>
            </instance_attributes>
            <operations>
              <op name="monitor" interval="30s" timeout="90s" id="sharedlv1-monitor-30s"/>
              <op name="start" interval="0s" timeout="90s" id="sharedlv1-start-0s"/>
              <op name="stop" interval="0s" timeout="90s" id="sharedlv1-stop-0s"/>
            </operations>
          </primitive>
          <primitive id="sharedlv2" class="ocf" provider="heartbeat" type="LVM-activate">
            <instance_attributes id="sharedlv2-instance_attributes">
              <nvpair name="lvname" value="shared_lv2" id="sharedlv2-instance_attributes-lvname"/>
              <nvpair name="vgname" value="shared_vg1" id="sharedlv2-instance_attributes-vgname"/>
              <nvpair name="activation_mode" value="shared" id="sharedlv2-instance_attributes-activation_mode"/>
              <nvpair name="vg_access_mode" value="lvmlockd" id="sharedlv2-instance_attributes-vg_access_mode"/>
            </instance_attributes>
            <operations>
              <op name="monitor" interval="30s" timeout="90s" id="sharedlv2-monitor-30s"/>
              <op name="start" interval="0s" timeout="90s" id="sharedlv2-start-0s"/>
              <op name="stop" interval="0s" timeout="90s" id="sharedlv2-stop-0s"/>
            </operations>
          </primitive>
          <primitive id="sharedfs1" class="ocf" provider="heartbeat" type="Filesystem">
            <instance_attributes id="sharedfs1-instance_attributes">
              <nvpair name="device" value="/dev/shared_vg1/shared_lv1" id="sharedfs1-instance_attributes-device"/>
              <nvpair name="directory" value="/mnt/gfs1" id="sharedfs1-instance_attributes-directory"/>
              <nvpair name="fstype" value="gfs2" id="sharedfs1-instance_attributes-fstype"/>
              <nvpair name="options" value="noatime" id="sharedfs1-instance_attributes-options"/>
            </instance_attributes>
            <operations>
              <op name="monitor" interval="10s" timeout="40s" on-fail="fence" id="sharedfs1-monitor-10s"/>
              <op name="start" interval="0s" timeout="60s" id="sharedfs1-start-0s"/>
              <op name="stop" interval="0s" timeout="60s" id="sharedfs1-stop-0s"/>
            </operations>
          </primitive>
          <primitive id="sharedfs2" class="ocf" provider="heartbeat" type="Filesystem">
            <instance_attributes id="sharedfs2-instance_attributes">
              <nvpair name="device" value="/dev/shared_vg1/shared_lv2" id="sharedfs2-instance_attributes-device"/>
              <nvpair name="directory" value="/mnt/gfs2" id="sharedfs2-instance_attributes-directory"/>
              <nvpair name="fstype" value="gfs2" id="sharedfs2-instance_attributes-fstype"/>
              <nvpair name="options" value="noatime" id="sharedfs2-instance_attributes-options"/>
            </instance_attributes>
            <operations>
              <op name="monitor" interval="10s" timeout="40s" on-fail="fence" id="sharedfs2-monitor-10s"/>
              <op name="start" interval="0s" timeout="60s" id="sharedfs2-start-0s"/>
              <op name="stop" interval="0s" timeout="60s" id="sharedfs2-stop-0s"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <clone id="shared_vg2-clone">
        <meta_attributes id="shared_vg2-clone-meta_attributes">
          <nvpair name="interleave" value="true" id="shared_vg2-clone-meta_attributes-interleave"/>
        </meta_attributes>
        <group id="shared_vg2">
          <primitive id="sharedlv3" class="ocf" provider="heartbeat" type="LVM-activate">
            <instance_attributes id="sharedlv3-instance_attributes">
              <nvpair name="lvname" value="shared_lv1" id="sharedlv3-instance_attributes-lvname"/>
              <nvpair name="vgname" value="shared_vg2" id="sharedlv3-instance_attributes-vgname"/>
              <nvpair name="activation_mode" value="shared" id="sharedlv3-instance_attributes-activation_mode"/>
              <nvpair name="vg_access_mode" value="lvmlockd" id="sharedlv3-instance_attributes-vg_access_mode"/>
            </instance_attributes>
            <operations>
              <op name="monitor" interval="30s" timeout="90s" id="sharedlv3-monitor-30s"/>
              <op name="start" interval="0s" timeout="90s" id="sharedlv3-start-0s"/>
              <op name="stop" interval="0s" timeout="90s" id="sharedlv3-stop-0s"/>
            </operations>
          </primitive>
          <primitive id="sharedfs3" class="ocf" provider="heartbeat" type="Filesystem">
            <instance_attributes id="sharedfs3-instance_attributes">
              <nvpair name="device" value="/dev/shared_vg2/shared_lv1" id="sharedfs3-instance_attributes-device"/>
              <nvpair name="directory" value="/mnt/gfs3" id="sharedfs3-instance_attributes-directory"/>
              <nvpair name="fstype" value="gfs2" id="sharedfs3-instance_attributes-fstype"/>
              <nvpair name="options" value="noatime" id="sharedfs3-instance_attributes-options"/>
            </instance_attributes>
            <operations>
              <op name="monitor" interval="10s" timeout="40s" on-fail="fence" id="sharedfs3-monitor-10s"/>
              <op name="start" interval="0s" timeout="60s" id="sharedfs3-start-0s"/>
              <op name="stop" interval="0s" timeout="60s" id="sharedfs3-stop-0s"/>
            </operations>
          </primitive>
        </group>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="order-locking-clone-shared_vg1-clone-mandatory" first="locking-clone" first-action="start" then="shared_vg1-clone" then-action="start"/>
      <rsc_colocation id="colocation-shared_vg1-clone-locking-clone-INFINITY" score="INFINITY" rsc="shared_vg1-clone" with-rsc="locking-clone"/>
      <rsc_order id="order-locking-clone-shared_vg2-clone-mandatory" first="locking-clone" first-action="start" then="shared_vg2-clone" then-action="start"/>
      <rsc_colocation id="colocation-shared_vg2-clone-locking-clone-INFINITY" score="INFINITY" rsc="shared_vg2-clone" with-rsc="locking-clone"/>
    </constraints>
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
