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
      <primitive id="far" class="ocf" provider="pacemaker" type="remote">
        <operations>
          <op id="far-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="slow" class="ocf" provider="pacemaker" type="remote">
        <instance_attributes id="slow-inst">
          <nvpair id="slow-reconnect_interval" name="reconnect_interval" value="60s" />
        </instance_attributes>
        <operations>
          <op id="slow-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="idle" class="ocf" provider="pacemaker" type="remote">
        <operations>
          <op id="idle-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="app" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="app-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="vm" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="vm-meta">
          <nvpair id="vm-allow-migrate" name="allow-migrate" value="true" />
        </meta_attributes>
        <operations>
          <op id="vm-op0" name="monitor" interval="10s" />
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
      <rsc_location id="c1" rsc="app" node="far" score="100" />
      <rsc_location id="c2" rsc="vm" node="slow" score="100" />
      <rsc_location id="c3" rsc="dbs" node="far" score="100" role="Promoted" />
      <rsc_location id="c4" rsc="dbs" node="idle" score="-INFINITY" />
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="far" uname="far" remote_node="true" />
    <node_state id="slow" uname="slow" remote_node="true" />
    <node_state id="idle" uname="idle" remote_node="true" />
  </status>
</cib>
