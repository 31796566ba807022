<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1700000000">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="ash">
        <instance_attributes id="ash-inst">
          <nvpair id="ash-master-db" name="master-db" value="30" />
        </instance_attributes>
      </node>
      <node id="2" uname="elm">
        <instance_attributes id="elm-inst">
          <nvpair id="elm-master-db" name="master-db" value="20" />
        </instance_attributes>
      </node>
      <node id="3" uname="oak">
        <instance_attributes id="oak-inst">
          <nvpair id="oak-master-db" name="master-db" value="10" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="pdu" class="stonith" type="fence_dummy">
        <operations>
          <op id="pdu-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
      <bundle id="store">
        <podman image="example/store" replicas="3" promoted-max="1" />
        <network control-port="3130" />
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <meta_attributes id="db-meta">
            <nvpair id="db-container-attribute-target" name="container-attribute-target" value="host" />
            <nvpair id="db-notify" name="notify" value="true" />
          </meta_attributes>
          <operations>
            <op id="db-op0" name="monitor" interval="10s" />
            <op id="db-op1" name="monitor" interval="9s" role="Promoted" />
          </operations>
        </primitive>
      </bundle>
      <bundle id="front">
        <podman image="example/front" replicas="2" />
        <network ip-range-start="192.0.2.10" />
        <primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="web-op0" name="monitor" interval="10s" />
          </operations>
        </primitive>
      </bundle>
      <bundle id="proxy">
        <podman image="example/proxy" replicas="2" />
        <network control-port="3130" />
      </bundle>
      <primitive id="ip" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="ip-op0" name="monitor" interval="10s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="c1" first="store" then="front" first-action="promote" then-action="start" />
      <rsc_colocation id="c2" rsc="ip" with-rsc="proxy" score="INFINITY" />
      <rsc_order id="c3" first="ip" then="proxy" kind="Optional" />
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ash" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="2" uname="elm" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="3" uname="oak" in_ccm="true" crmd="online" join="member" expected="member" />
    <node_state id="store-0" uname="store-0" remote_node="true" />
    <node_state id="store-1" uname="store-1" remote_node="true" />
    <node_state id="store-2" uname="store-2" remote_node="true" />
    <node_state id="front-0" uname="front-0" remote_node="true" />
    <node_state id="front-1" uname="front-1" remote_node="true" />
  </status>
</cib>
