<cib validate-with="none" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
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
      <primitive id="a" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="a-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="c1" rsc="a" node="far" score="100" />
      <rsc_location id="c2" rsc="far" node="ash" score="-INFINITY" />
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="ash">
        <lrm_resources />
      </lrm>
    </node_state>
    <node_state id="2" uname="elm" in_ccm="false" crmd="offline" join="down" expected="member">
      <lrm id="elm">
        <lrm_resources>
          <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="far_start_0" operation_key="far_start_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999950" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="far_monitor_10000" operation_key="far_monitor_10000" operation="monitor" interval="10000" call-id="2" rc-code="0" op-status="0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999951" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="far" uname="far" remote_node="true" >
      <lrm id="far">
        <lrm_resources />
      </lrm>
    </node_state>
  </status>
</cib>
