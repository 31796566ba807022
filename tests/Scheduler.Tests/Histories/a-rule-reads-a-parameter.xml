<cib validate-with="none" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="ash">
        <instance_attributes id="ash-inst">
          <nvpair id="ash-k" name="k" value="q" />
        </instance_attributes>
      </node>
      <node id="2" uname="elm">
        <instance_attributes id="elm-inst">
          <nvpair id="elm-k" name="k" value="p" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="pdu" class="stonith" type="fence_dummy">
        <operations>
          <op id="pdu-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="a" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="a-meta">
          <nvpair id="a-x" name="x" value="q" />
        </meta_attributes>
        <instance_attributes id="a-inst">
          <nvpair id="a-x" name="x" value="q" />
        </instance_attributes>
        <operations>
          <op id="a-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="c1" rsc="a">
        <rule id="r" score="100">
          <expression id="e" attribute="k" operation="eq" value="x" value-source="param" />
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="ash">
        <lrm_resources />
      </lrm>
    </node_state>
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="elm">
        <lrm_resources />
      </lrm>
    </node_state>
  </status>
</cib>
