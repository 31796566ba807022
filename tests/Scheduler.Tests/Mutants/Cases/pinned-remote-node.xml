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
      <primitive id="link" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="link-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="far" class="ocf" provider="pacemaker" type="remote">
        <operations>
          <op id="far-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <group id="site">
        <primitive id="disk" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="disk-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
        <primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="web-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
      </group>
      <primitive id="easy" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="easy-meta">
          <nvpair id="easy-requires" name="requires" value="quorum" />
        </meta_attributes>
        <operations>
          <op id="easy-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="c1" rsc="far" node="ash" score="-INFINITY" />
      <rsc_location id="c2" rsc="link" node="far" score="-INFINITY" resource-discovery="never" />
      <rsc_order id="c3" first="link" then="far" />
      <rsc_location id="c4" rsc="site" node="far" score="100" />
      <rsc_location id="c5" rsc="easy" node="far" score="100" />
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="far" uname="far" remote_node="true" />
  </status>
</cib>
