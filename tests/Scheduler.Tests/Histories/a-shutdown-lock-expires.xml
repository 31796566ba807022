<cib validate-with="none" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options-clus">
        <nvpair id="options-shutdown-lock" name="shutdown-lock" value="true" />
        <nvpair id="options-shutdown-lock-limit" name="shutdown-lock-limit" value="5" />
      </cluster_property_set>
    </crm_config>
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
      <primitive id="a" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="a-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
    </resources>
    <constraints />
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="ash">
        <lrm_resources />
      </lrm>
    </node_state>
    <node_state id="2" uname="elm" in_ccm="false" crmd="offline" join="down" expected="down">
      <lrm id="elm">
        <lrm_resources>
          <lrm_resource shutdown-lock="1600000000" id="a" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="a_stop_0" operation_key="a_stop_0" operation="stop" interval="0" call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999950" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
