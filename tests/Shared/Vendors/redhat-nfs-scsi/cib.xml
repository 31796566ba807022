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
      <primitive id="scsi-shooter" class="stonith" type="fence_scsi">
        <instance_attributes id="scsi-shooter-instance_attributes">
          <nvpair name="pcmk_host_list" value="z1.example.com z2.example.com" id="scsi-shooter-instance_attributes-pcmk_host_list"/>
          <nvpair name="devices" value="/dev/disk/by-id/wwn-0x6001405000000001" id="scsi-shooter-instance_attributes-devices"/>
          <nvpair name="pcmk_reboot_action" value="off" id="scsi-shooter-instance_attributes-pcmk_reboot_action"/>
        </instance_attributes>
        <meta_attributes id="scsi-shooter-meta_attributes">
          <nvpair name="provides" value="unfencing" id="scsi-shooter-meta_attributes-provides"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="60s" id="scsi-shooter-monitor-60s"/>
        </operations>
      </primitive>
      <group id="nfsgroup">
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
        <primitive id="nfsshare" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="nfsshare-instance_attributes">
            <nvpair name="device" value="/dev/my_vg/my_lv" id="nfsshare-instance_attributes-device"/>
            <nvpair name="directory" value="/nfsshare" id="nfsshare-instance_attributes-directory"/>
            <nvpair name="fstype" value="xfs" id="nfsshare-instance_attributes-fstype"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20s" timeout="40s" id="nfsshare-monitor-20s"/>
            <op name="start" interval="0s" timeout="60s" id="nfsshare-start-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="nfsshare-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="nfs-daemon" class="ocf" provider="heartbeat" type="nfsserver">
          <instance_attributes id="nfs-daemon-instance_attributes">
            <nvpair name="nfs_shared_infodir" value="/nfsshare/nfsinfo" id="nfs-daemon-instance_attributes-nfs_shared_infodir"/>
            <nvpair name="nfs_no_notify" value="true" id="nfs-daemon-instance_attributes-nfs_no_notify"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="nfs-daemon-monitor-10s"/>
            <op name="start" interval="0s" timeout="40s" id="nfs-daemon-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="nfs-daemon-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="nfs-root" class="ocf" provider="heartbeat" type="exportfs">
          <instance_attributes id="nfs-root-instance_attributes">
            <nvpair name="clientspec" value="192.0.2.0/255.255.255.0" id="nfs-root-instance_attributes-clientspec"/>
            <nvpair name="options" value="rw,sync,no_root_squash" id="nfs-root-instance_attributes-options"/>
            <nvpair name="directory" value="/nfsshare/exports" id="nfs-root-instance_attributes-directory"/>
            <nvpair name="fsid" value="0" id="nfs-root-instance_attributes-fsid"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="nfs-root-monitor-10s"/>
            <op name="start" interval="0s" timeout="40s" id="nfs-root-start-0s"/>
            <op name="stop" interval="0s" timeout="120s" id="nfs-root-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="nfs-export1" class="ocf" provider="heartbeat" type="exportfs">
          <instance_attributes id="nfs-export1-instance_attributes">
            <nvpair name="clientspec" value="192.0.2.0/255.255.255.0" id="nfs-export1-instance_attributes-clientspec"/>
            <nvpair name="options" value="rw,sync,no_root_squash" id="nfs-export1-instance_attributes-options"/>
            <nvpair name="directory" value="/nfsshare/exports/export1" id="nfs-export1-instance_attributes-directory"/>
            <nvpair name="fsid" value="1" id="nfs-export1-instance_attributes-fsid"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="nfs-export1-monitor-10s"/>
            <op name="start" interval="0s" timeout="40s" id="nfs-export1-start-0s"/>
            <op name="stop" interval="0s" timeout="120s" id="nfs-export1-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="nfs-export2" class="ocf" provider="heartbeat" type="exportfs">
          <instance_attributes id="nfs-export2-instance_attributes">
            <nvpair name="clientspec" value="192.0.2.0/255.255.255.0" id="nfs-export2-instance_attributes-clientspec"/>
            <nvpair name="options" value="rw,sync,no_root_squash" id="nfs-export2-instance_attributes-options"/>
            <nvpair name="directory" value="/nfsshare/exports/export2" id="nfs-export2-instance_attributes-directory"/>
            <nvpair name="fsid" value="2" id="nfs-export2-instance_attributes-fsid"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="nfs-export2-monitor-10s"/>
            <op name="start" interval="0s" timeout="40s" id="nfs-export2-start-0s"/>
            <op name="stop" interval="0s" timeout="120s" id="nfs-export2-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="nfs_ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="nfs_ip-instance_attributes">
            <nvpair name="ip" value="192.0.2.200" id="nfs_ip-instance_attributes-ip"/>
            <nvpair name="cidr_netmask" value="24" id="nfs_ip-instance_attributes-cidr_netmask"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="20s" id="nfs_ip-monitor-10s"/>
            <op name="start" interval="0s" timeout="20s" id="nfs_ip-start-0s"/>
            <op name="stop" interval="0s" timeout="20s" id="nfs_ip-stop-0s"/>
          </operations>
        </primitive>
        <primitive id="nfs-notify" class="ocf" provider="heartbeat" type="nfsnotify">
          <instance_attributes id="nfs-notify-instance_attributes">
            <nvpair name="source_host" value="192.0.2.200" id="nfs-notify-instance_attributes-source_host"/>
          </instance_attributes>
          <operations>
            <op name="reload" interval="0s" timeout="90s" id="nfs-notify-reload-0s"/>
            <op name="monitor" interval="30s" timeout="90s" id="nfs-notify-monitor-30s"/>
            <op name="start" interval="0s" timeout="90s" id="nfs-notify-start-0s"/>
            <op name="stop" interval="0s" timeout="90s" id="nfs-notify-stop-0s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints/>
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
