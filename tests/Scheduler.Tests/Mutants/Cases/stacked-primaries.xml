<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="ash">
        <instance_attributes id="ash-inst">
          <nvpair id="ash-master-disk" name="master-disk" value="30" />
          <nvpair id="ash-master-db" name="master-db" value="30" />
        </instance_attributes>
      </node>
      <node id="2" uname="elm">
        <instance_attributes id="elm-inst">
          <nvpair id="elm-master-disk" name="master-disk" value="20" />
          <nvpair id="elm-master-db" name="master-db" value="20" />
        </instance_attributes>
      </node>
      <node id="3" uname="oak">
        <instance_attributes id="oak-inst">
          <nvpair id="oak-master-disk" name="master-disk" value="10" />
          <nvpair id="oak-master-db" name="master-db" value="10" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="pdu" class="stonith" type="fence_dummy">
        <operations>
          <op id="pdu-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <clone id="disks">
        <meta_attributes id="disks-meta">
          <nvpair id="disks-promotable" name="promotable" value="true" />
          <nvpair id="disks-promoted-max" name="promoted-max" value="2" />
          <nvpair id="disks-interleave" name="interleave" value="true" />
        </meta_attributes>
        <primitive id="disk" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="disk-op0" name="monitor" interval="10s" />
            <op id="disk-op1" name="monitor" interval="9s" role="Promoted" />
          </operations>
        </primitive>
      </clone>
      <clone id="mounts">
        <meta_attributes id="mounts-meta">
          <nvpair id="mounts-interleave" name="interleave" value="true" />
          <nvpair id="mounts-ordered" name="ordered" value="true" />
        </meta_attributes>
        <primitive id="mount" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="mount-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
      </clone>
      <clone id="dbs">
        <meta_attributes id="dbs-meta">
          <nvpair id="dbs-promotable" name="promotable" value="true" />
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-op0" name="monitor" interval="10s" />
            <op id="db-op1" name="monitor" interval="9s" role="Promoted" />
          </operations>
        </primitive>
      </clone>
      <primitive id="reader" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="reader-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="c1" rsc="mounts" with-rsc="disks" score="INFINITY" with-rsc-role="Promoted" />
      <rsc_order id="c2" first="disks" then="mounts" first-action="promote" then-action="start" />
      <rsc_colocation id="c3" rsc="dbs" with-rsc="disks" score="INFINITY" with-rsc-role="Promoted" rsc-role="Promoted" />
      <rsc_order id="c4" first="disks" then="dbs" first-action="promote" />
      <rsc_colocation id="c5" rsc="reader" with-rsc="dbs" score="INFINITY" with-rsc-role="Unpromoted" />
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="3" uname="oak" in_ccm="true" crmd="online" join="member" expected="member" />
  </status>
</cib>
