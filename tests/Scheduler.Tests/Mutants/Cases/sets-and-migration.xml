<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="ash" />
      <node id="2" uname="elm" />
      <node id="3" uname="oak" />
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
      <primitive id="b" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="b-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="c" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="c-op0" name="monitor" interval="10s" />
          <op id="c-op1" name="monitor" interval="20s" role="Stopped" />
        </operations>
      </primitive>
      <primitive id="vm1" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="vm1-meta">
          <nvpair id="vm1-allow-migrate" name="allow-migrate" value="true" />
        </meta_attributes>
        <operations>
          <op id="vm1-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <primitive id="vm2" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="vm2-meta">
          <nvpair id="vm2-allow-migrate" name="allow-migrate" value="true" />
        </meta_attributes>
        <operations>
          <op id="vm2-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <clone id="ips">
        <meta_attributes id="ips-meta">
          <nvpair id="ips-globally-unique" name="globally-unique" value="true" />
          <nvpair id="ips-clone-max" name="clone-max" value="4" />
          <nvpair id="ips-clone-node-max" name="clone-node-max" value="2" />
        </meta_attributes>
        <primitive id="ip" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="ip-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="c3">
        <resource_set id="s1" sequential="false" require-all="false">
          <resource_ref id="a" />
          <resource_ref id="b" />
        </resource_set>
        <resource_set id="s2">
          <resource_ref id="c" />
        </resource_set>
      </rsc_order>
      <rsc_order id="c4" first="vm1" then="vm2" />
      <rsc_colocation id="c5" rsc="vm2" with-rsc="vm1" score="INFINITY" />
      <rsc_order id="c6" first="ips" then="vm1" />
      <rsc_colocation id="c7" rsc="b" with-rsc="a" score="-INFINITY" />
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="3" uname="oak" in_ccm="true" crmd="online" join="member" expected="member" />
  </status>
</cib>
