<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="ash">
        <instance_attributes id="ash-inst">
          <nvpair id="ash-master-low" name="master-low" value="30" />
          <nvpair id="ash-master-high" name="master-high" value="30" />
        </instance_attributes>
      </node>
      <node id="2" uname="elm">
        <instance_attributes id="elm-inst">
          <nvpair id="elm-master-low" name="master-low" value="20" />
          <nvpair id="elm-master-high" name="master-high" value="20" />
        </instance_attributes>
      </node>
      <node id="3" uname="oak">
        <instance_attributes id="oak-inst">
          <nvpair id="oak-master-low" name="master-low" value="10" />
          <nvpair id="oak-master-high" name="master-high" value="10" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="pdu" class="stonith" type="fence_dummy">
        <operations>
          <op id="pdu-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <clone id="stacks">
        <meta_attributes id="stacks-meta">
          <nvpair id="stacks-promotable" name="promotable" value="true" />
          <nvpair id="stacks-notify" name="notify" value="true" />
        </meta_attributes>
        <group id="stack">
          <primitive id="low" class="ocf" provider="pacemaker" type="Stateful">
            <operations>
              <op id="low-op0" name="monitor" interval="10s" />
              <op id="low-op1" name="monitor" interval="9s" role="Promoted" />
            </operations>
          </primitive>
          <primitive id="high" class="ocf" provider="pacemaker" type="Stateful">
            <operations>
              <op id="high-op0" name="monitor" interval="10s" />
              <op id="high-op1" name="monitor" interval="9s" role="Promoted" />
            </operations>
          </primitive>
        </group>
      </clone>
      <group id="site">
        <primitive id="ip" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="ip-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
        <primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="web-meta">
            <nvpair id="web-critical" name="critical" value="false" />
          </meta_attributes>
          <operations>
            <op id="web-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="c1" rsc="site" with-rsc="stacks" score="INFINITY" with-rsc-role="Promoted" />
      <rsc_order id="c2" first="stacks" then="site" first-action="promote" then-action="start" />
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="3" uname="oak" in_ccm="true" crmd="online" join="member" expected="member" />
  </status>
</cib>
