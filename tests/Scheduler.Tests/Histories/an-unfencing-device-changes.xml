<cib validate-with="none" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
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
          <nvpair id="scsi-k" name="k" value="2" />
        </instance_attributes>
        <operations>
          <op id="scsi-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <clone id="c">
        <primitive id="a" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="a-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
      </clone>
      <primitive id="b" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="b-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="d" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="d-meta">
          <nvpair id="d-requires" name="requires" value="fencing" />
        </meta_attributes>
        <operations>
          <op id="d-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
    </resources>
    <constraints />
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="ash"><instance_attributes id="tash-inst"><nvpair id="tash-#node-unfenced" name="#node-unfenced" value="5"/><nvpair id="tash-#digests-all" name="#digests-all" value="scsi:fence_scsi:042498509a0cd2f60a87f70f8615ae86,"/><nvpair id="tash-#digests-secure" name="#digests-secure" value="scsi:fence_scsi:042498509a0cd2f60a87f70f8615ae86,"/></instance_attributes></transient_attributes><lrm id="ash">
        <lrm_resources>
          <lrm_resource id="scsi" class="stonith" type="fence_scsi">
            <lrm_rsc_op id="scsi_start_0" operation_key="scsi_start_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999950" op-digest="042498509a0cd2f60a87f70f8615ae86" />
            <lrm_rsc_op id="scsi_monitor_10000" operation_key="scsi_monitor_10000" operation="monitor" interval="10000" call-id="2" rc-code="0" op-status="0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999951" op-digest="b70825a8fd7d5c8773f2b02d16c9b779" />
          </lrm_resource>
          <lrm_resource id="a" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="a_start_0" operation_key="a_start_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999950" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="a_monitor_10000" operation_key="a_monitor_10000" operation="monitor" interval="10000" call-id="2" rc-code="0" op-status="0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999951" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="b" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="b_monitor_0" operation_key="b_monitor_0" operation="monitor" interval="0" call-id="1" rc-code="7" op-status="0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999950" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="d" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="d_start_0" operation_key="d_start_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999950" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="d_monitor_10000" operation_key="d_monitor_10000" operation="monitor" interval="10000" call-id="2" rc-code="0" op-status="0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999951" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="elm"><instance_attributes id="telm-inst"><nvpair id="telm-#node-unfenced" name="#node-unfenced" value="5"/><nvpair id="telm-#digests-all" name="#digests-all" value="scsi:fence_scsi:042498509a0cd2f60a87f70f8615ae86,"/><nvpair id="telm-#digests-secure" name="#digests-secure" value="scsi:fence_scsi:042498509a0cd2f60a87f70f8615ae86,"/></instance_attributes></transient_attributes><lrm id="elm">
        <lrm_resources>
          <lrm_resource id="scsi" class="stonith" type="fence_scsi">
            <lrm_rsc_op id="scsi_monitor_0" operation_key="scsi_monitor_0" operation="monitor" interval="0" call-id="1" rc-code="7" op-status="0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999950" op-digest="042498509a0cd2f60a87f70f8615ae86" />
          </lrm_resource>
          <lrm_resource id="a" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="a_start_0" operation_key="a_start_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999950" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="a_monitor_10000" operation_key="a_monitor_10000" operation="monitor" interval="10000" call-id="2" rc-code="0" op-status="0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999951" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="b" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="b_start_0" operation_key="b_start_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999950" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="b_monitor_10000" operation_key="b_monitor_10000" operation="monitor" interval="10000" call-id="2" rc-code="0" op-status="0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" transition-magic="0:0;2:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999951" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="d" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="d_monitor_0" operation_key="d_monitor_0" operation="monitor" interval="0" call-id="1" rc-code="7" op-status="0" transition-key="1:1:7:00000000-0000-0000-0000-000000000000" transition-magic="0:7;1:1:7:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.1" last-rc-change="1699999950" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
