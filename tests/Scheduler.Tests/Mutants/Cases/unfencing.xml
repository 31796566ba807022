<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="ash" />
      <node id="2" uname="elm" />
    </nodes>
    <resources>
      <primitive id="scsi" class="stonith" type="fence_scsi">
        <meta_attributes id="scsi-meta">
          <nvpair id="scsi-provides" name="provides" value="unfencing" />
        </meta_attributes>
        <instance_attributes id="scsi-inst">
          <nvpair id="scsi-devices" name="devices" value="/dev/sdb" />
        </instance_attributes>
        <operations>
          <op id="scsi-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="far" class="ocf" provider="pacemaker" type="remote">
        <operations>
          <op id="far-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <clone id="locks">
        <meta_attributes id="locks-meta">
          <nvpair id="locks-interleave" name="interleave" value="true" />
        </meta_attributes>
        <primitive id="lock" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="lock-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
      </clone>
      <primitive id="disk" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="disk-meta">
          <nvpair id="disk-requires" name="requires" value="unfencing" />
        </meta_attributes>
        <operations>
          <op id="disk-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="ip" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="ip-meta">
          <nvpair id="ip-requires" name="requires" value="fencing" />
        </meta_attributes>
        <operations>
          <op id="ip-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="c1" first="locks" then="disk" />
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="far" uname="far" remote_node="true" />
  </status>
</cib>
