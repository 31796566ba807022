<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="ash" />
      <node id="2" uname="elm" />
    </nodes>
    <resources>
      <primitive id="pdu" class="stonith" type="fence_dummy">
        <operations>
          <op id="pdu-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="vm1" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="vm1-meta">
          <nvpair id="vm1-remote-node" name="remote-node" value="in1" />
          <nvpair id="vm1-allow-migrate" name="allow-migrate" value="true" />
        </meta_attributes>
        <operations>
          <op id="vm1-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <group id="host">
        <primitive id="image" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="image-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
        <primitive id="vm2" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="vm2-meta">
            <nvpair id="vm2-remote-node" name="remote-node" value="in2" />
          </meta_attributes>
          <operations>
            <op id="vm2-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
      </group>
      <primitive id="app" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="app-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <clone id="dbs">
        <meta_attributes id="dbs-meta">
          <nvpair id="dbs-promotable" name="promotable" value="true" />
          <nvpair id="dbs-notify" name="notify" value="true" />
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-op0" name="monitor" interval="10s" />
            <op id="db-op1" name="monitor" interval="9s" role="Promoted" />
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="c1" rsc="app" node="in1" score="100" />
      <rsc_location id="c2" rsc="dbs" node="in2" score="100" role="Promoted" />
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="in1" uname="in1" remote_node="true" />
    <node_state id="in2" uname="in2" remote_node="true" />
  </status>
</cib>
