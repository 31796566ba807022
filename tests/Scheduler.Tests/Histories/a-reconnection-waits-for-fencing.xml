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
        <instance_attributes id="far-inst">
          <nvpair id="far-reconnect_interval" name="reconnect_interval" value="60s" />
        </instance_attributes>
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
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="ash">
        <lrm_resources />
      </lrm>
    </node_state>
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="elm"><instance_attributes id="telm-inst"><nvpair id="telm-fail-count-far#monitor_10000" name="fail-count-far#monitor_10000" value="1"/><nvpair id="telm-last-failure-far#monitor_10000" name="last-failure-far#monitor_10000" value="1699999800"/></instance_attributes></transient_attributes><lrm id="elm">
        <lrm_resources>
          <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="far_start_0" operation_key="far_start_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999100" op-digest="1dbaa1569a09b2a43b8d2b8037a48749" />
            <lrm_rsc_op id="far_last_failure_0" operation_key="far_monitor_10000" operation="monitor" interval="10000" call-id="2" rc-code="1" op-status="0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:1;2:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999800" op-digest="0b4045e691d7153f568c11616d5ccedd" />
            <lrm_rsc_op id="far_stop_0" operation_key="far_stop_0" operation="stop" interval="0" call-id="3" rc-code="0" op-status="0" transition-key="3:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;3:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999990" op-digest="1dbaa1569a09b2a43b8d2b8037a48749" />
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
