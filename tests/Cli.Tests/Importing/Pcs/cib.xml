<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="47" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="1"/>
        </instance_attributes>
        <utilization id="nodes-1-utilization">
          <nvpair id="nodes-1-utilization-cpu" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="2" uname="elm">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="a" class="ocf" type="Dummy" provider="pacemaker">
        <instance_attributes id="a-instance_attributes">
          <nvpair id="a-instance_attributes-fake" name="fake" value="two &quot;quoted&quot; words"/>
        </instance_attributes>
        <meta_attributes id="a-meta_attributes">
          <nvpair id="a-meta_attributes-priority" name="priority" value="3"/>
          <nvpair id="a-meta_attributes-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="10s" id="a-monitor-interval-10s">
            <instance_attributes id="a-monitor-interval-10s-instance_attributes">
              <nvpair id="a-monitor-interval-10s-instance_attributes-OCF_CHECK_LEVEL" name="OCF_CHECK_LEVEL" value="10"/>
            </instance_attributes>
          </op>
          <op id="a-start-interval-0s" name="start" interval="0s" timeout="30"/>
        </operations>
        <utilization id="a-utilization">
          <nvpair id="a-utilization-cpu" name="cpu" value="1"/>
        </utilization>
      </primitive>
      <group id="g">
        <primitive id="b" class="ocf" type="Dummy" provider="pacemaker">
          <operations>
            <op name="monitor" interval="20s" id="b-monitor-interval-20s"/>
            <op id="b-stop-interval-0s" name="stop" interval="0s" on-fail="block" timeout="5"/>
          </operations>
        </primitive>
        <primitive id="vip" class="ocf" type="IPaddr2" provider="heartbeat">
          <instance_attributes id="vip-instance_attributes">
            <nvpair id="vip-instance_attributes-ip" name="ip" value="192.0.2.9"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="5s" id="vip-monitor-interval-5s"/>
          </operations>
        </primitive>
        <primitive id="c" class="ocf" type="Dummy" provider="pacemaker">
          <meta_attributes id="c-meta_attributes">
            <nvpair id="c-meta_attributes-is-managed" name="is-managed" value="false"/>
          </meta_attributes>
          <operations>
            <op name="monitor" interval="20s" id="c-monitor-interval-20s"/>
          </operations>
        </primitive>
      </group>
      <clone id="e-clone">
        <primitive id="e" class="ocf" type="Stateful" provider="pacemaker">
          <operations>
            <op name="monitor" interval="9" role="Promoted" id="e-monitor-interval-9"/>
            <op name="monitor" interval="11" role="Unpromoted" id="e-monitor-interval-11"/>
          </operations>
        </primitive>
        <meta_attributes id="e-clone-meta_attributes">
          <nvpair id="e-clone-meta_attributes-notify" name="notify" value="true"/>
          <nvpair id="e-clone-meta_attributes-promotable" name="promotable" value="true"/>
        </meta_attributes>
      </clone>
      <clone id="all-d">
        <primitive id="d" class="ocf" type="Dummy" provider="pacemaker">
          <operations>
            <op name="monitor" interval="20s" id="d-monitor-interval-20s"/>
          </operations>
        </primitive>
        <meta_attributes id="all-d-meta_attributes">
          <nvpair id="all-d-meta_attributes-clone-max" name="clone-max" value="2"/>
          <nvpair id="all-d-meta_attributes-interleave" name="interleave" value="true"/>
        </meta_attributes>
      </clone>
      <bundle id="box">
        <docker image="web:1" replicas="2"/>
        <network ip-range-start="192.0.2.100">
          <port-mapping id="web-port" port="80"/>
        </network>
        <storage>
          <storage-mapping id="web-root" source-dir="/srv" target-dir="/www"/>
        </storage>
        <meta_attributes id="box-meta_attributes">
          <nvpair id="box-meta_attributes-priority" name="priority" value="1"/>
        </meta_attributes>
        <primitive id="h" class="ocf" type="Dummy" provider="pacemaker">
          <operations>
            <op name="monitor" interval="10s" id="h-monitor-interval-10s"/>
          </operations>
        </primitive>
      </bundle>
      <primitive id="p1" class="stonith" type="fence_one">
        <instance_attributes id="p1-instance_attributes">
          <nvpair id="p1-instance_attributes-pcmk_host_map" name="pcmk_host_map" value="ash:1;elm:2"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="p1-monitor-interval-60s"/>
        </operations>
      </primitive>
      <primitive id="p2" class="stonith" type="fence_two">
        <instance_attributes id="p2-instance_attributes">
          <nvpair id="p2-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ash elm"/>
        </instance_attributes>
        <meta_attributes id="p2-meta_attributes">
          <nvpair id="p2-meta_attributes-provides" name="provides" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="1h" id="p2-monitor-interval-1h"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="location-a-ash-50" rsc="a" node="ash" score="50"/>
      <rsc_location id="location-a-elm-INFINITY" rsc="a" node="elm" score="INFINITY"/>
      <rsc_location id="location-g-elm--20" rsc="g" node="elm" score="-20"/>
      <rsc_location id="l1" rsc-pattern="^[ab]$" node="elm" score="-INFINITY" resource-discovery="never"/>
      <rsc_location id="location-e-clone" rsc="e-clone">
        <rule id="location-e-clone-rule" boolean-op="or" role="Promoted" score="-INFINITY">
          <expression id="location-e-clone-rule-expr" operation="not_defined" attribute="pingd"/>
          <expression id="location-e-clone-rule-expr-1" operation="lt" attribute="pingd" type="integer" value="1"/>
        </rule>
      </rsc_location>
      <rsc_location resource-discovery="always" id="location-g" rsc="g">
        <rule id="location-g-rule" boolean-op="and" score-attribute="rack">
          <expression id="location-g-rule-expr" operation="eq" attribute="#uname" value="ash"/>
          <rule id="location-g-rule-rule" boolean-op="or" score="0">
            <date_expression id="location-g-rule-rule-expr" operation="gt" start="2020-01-01"/>
            <date_expression id="location-g-rule-rule-expr-1" operation="date_spec">
              <date_spec id="location-g-rule-rule-expr-1-datespec" hours="9-16"/>
            </date_expression>
          </rule>
        </rule>
      </rsc_location>
      <rsc_location id="location-a" rsc="a">
        <rule id="location-a-rule" boolean-op="or" score="INFINITY">
          <date_expression id="location-a-rule-expr" operation="in_range" start="2021-01-01" end="2099-01-01"/>
          <date_expression id="location-a-rule-expr-1" operation="in_range" start="2021-01-01">
            <duration id="location-a-rule-expr-1-duration" months="2"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_order first="e-clone" then="g" kind="Optional" first-action="promote" then-action="start" symmetrical="false" id="order-e-clone-g-Optional"/>
      <rsc_order first="a" then="all-d" id="o2" require-all="false" first-action="start" then-action="start"/>
      <rsc_order kind="Serialize" id="o3">
        <resource_set sequential="false" id="o3_set">
          <resource_ref id="g"/>
          <resource_ref id="a"/>
        </resource_set>
        <resource_set action="promote" id="o3_set-1">
          <resource_ref id="e-clone"/>
        </resource_set>
      </rsc_order>
      <rsc_colocation rsc="g" with-rsc="e-clone" score="2000" rsc-role="Started" with-rsc-role="Promoted" node-attribute="rack" id="colocation-g-e-clone-2000"/>
      <rsc_colocation rsc="a" with-rsc="g" score="-INFINITY" id="colocation-a-g-INFINITY"/>
      <rsc_colocation id="c3" score="INFINITY">
        <resource_set id="c3_set">
          <resource_ref id="g"/>
          <resource_ref id="a"/>
        </resource_set>
        <resource_set role="Promoted" id="c3_set-1">
          <resource_ref id="e-clone"/>
        </resource_set>
      </rsc_colocation>
      <rsc_ticket loss-policy="demote" rsc-role="Promoted" ticket="site" rsc="e-clone" id="ticket-site-e-clone-Promoted"/>
      <rsc_ticket ticket="site" id="t2">
        <resource_set id="t2_set">
          <resource_ref id="g"/>
          <resource_ref id="a"/>
        </resource_set>
      </rsc_ticket>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op_defaults-meta_attributes">
        <nvpair id="op_defaults-meta_attributes-timeout" name="timeout" value="60"/>
      </meta_attributes>
      <meta_attributes id="slow" score="5">
        <rule id="slow-rule" boolean-op="and" score="INFINITY">
          <rsc_expression id="slow-rule-rsc-Dummy" type="Dummy"/>
          <op_expression id="slow-rule-op-monitor" name="monitor" interval="10s"/>
        </rule>
        <nvpair id="slow-timeout" name="timeout" value="90"/>
      </meta_attributes>
    </op_defaults>
    <fencing-topology>
      <fencing-level index="1" devices="p1,p2" target="ash" id="fl-ash-1"/>
      <fencing-level index="2" devices="p2" target-pattern="e.*" id="fl-e.-2"/>
      <fencing-level index="3" devices="p1" target-attribute="rack" target-value="1" id="fl-rack-3"/>
    </fencing-topology>
    <tags>
      <tag id="both">
        <obj_ref id="a"/>
        <obj_ref id="g"/>
      </tag>
    </tags>
    <alerts>
      <alert id="mail" path="/usr/bin/mail.sh" description="by mail">
        <meta_attributes id="mail-meta_attributes">
          <nvpair id="mail-meta_attributes-timeout" name="timeout" value="5s"/>
        </meta_attributes>
        <instance_attributes id="mail-instance_attributes">
          <nvpair id="mail-instance_attributes-from" name="from" value="root"/>
        </instance_attributes>
        <recipient id="mail-recipient" value="admin">
          <meta_attributes id="mail-recipient-meta_attributes">
            <nvpair id="mail-recipient-meta_attributes-timeout" name="timeout" value="9s"/>
          </meta_attributes>
        </recipient>
      </alert>
    </alerts>
  </configuration>
  <status/>
</cib>
