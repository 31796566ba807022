<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="stonith-enabled" value="true" id="cib-bootstrap-options-stonith-enabled"/>
      </cluster_property_set>
      <cluster_property_set id="night">
        <rule score="INFINITY" id="night-rule">
          <date_expression operation="date_spec" id="night-rule-expression">
            <date_spec hours="0-5" id="night-rule-expression-date_spec"/>
          </date_expression>
        </rule>
        <nvpair name="maintenance-mode" value="true" id="night-maintenance-mode"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ash" description="first one">
        <instance_attributes id="ash-instance_attributes">
          <nvpair name="rack" value="1" id="ash-instance_attributes-rack"/>
          <nvpair name="standby" value="off" id="ash-instance_attributes-standby"/>
        </instance_attributes>
        <utilization id="ash-utilization">
          <nvpair name="cpu" value="4" id="ash-utilization-cpu"/>
        </utilization>
      </node>
      <node id="2" uname="elm" type="member"/>
      <node uname="far" type="remote" id="far">
        <instance_attributes id="far-instance_attributes">
          <nvpair name="kind" value="big" id="far-instance_attributes-kind"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <template id="base" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="base-instance_attributes">
          <nvpair name="fake" value="t" id="base-instance_attributes-fake"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" id="base-monitor-10s"/>
        </operations>
      </template>
      <primitive id="a" template="base">
        <instance_attributes id="shared">
          <nvpair name="state" value="/run/a" id="shared-state"/>
          <nvpair name="word" value="two &quot;quoted&quot; words" id="shared-word"/>
        </instance_attributes>
        <meta_attributes id="a-meta_attributes">
          <nvpair name="target-role" value="Stopped" id="a-meta_attributes-target-role"/>
        </meta_attributes>
        <utilization id="a-utilization">
          <nvpair name="cpu" value="1" id="a-utilization-cpu"/>
        </utilization>
      </primitive>
      <primitive id="b" class="ocf" provider="pacemaker" type="Dummy" description="it is b">
        <operations id="b-ops">
          <op name="start" timeout="20" interval="0" id="b-ops-start-0"/>
          <op name="monitor" interval="20s" on-fail="restart" start-delay="5" id="b-ops-monitor-20s">
            <instance_attributes id="b-ops-monitor-20s-instance_attributes">
              <nvpair name="OCF_CHECK_LEVEL" value="10" id="b-ops-monitor-20s-instance_attributes-OCF_CHECK_LEVEL"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
      <primitive id="c" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes score="3" id="c-instance_attributes">
          <rule score="INFINITY" id="c-instance_attributes-rule">
            <expression operation="eq" attribute="#uname" value="ash" id="c-instance_attributes-rule-expression"/>
          </rule>
          <nvpair name="fake" value="one" id="c-instance_attributes-fake"/>
        </instance_attributes>
        <instance_attributes score="1" id="c-instance_attributes-0">
          <nvpair name="fake" value="a=b c" id="c-instance_attributes-0-fake"/>
          <nvpair name="empty" value="" id="c-instance_attributes-0-empty"/>
          <nvpair name="bare" id="c-instance_attributes-0-bare"/>
        </instance_attributes>
        <operations id-ref="b-ops"/>
      </primitive>
      <clone id="cl">
        <primitive id="d" class="systemd" type="getty@tty1">
          <operations>
            <op name="monitor" interval="5" id="d-monitor-5">
              <instance_attributes id="d-monitor-5-instance_attributes">
                <nvpair name="x" value="1" id="d-monitor-5-instance_attributes-x"/>
              </instance_attributes>
              <meta_attributes score="2" id="d-monitor-5-meta_attributes">
                <rule score="INFINITY" id="d-monitor-5-meta_attributes-rule">
                  <date_expression operation="date_spec" id="d-monitor-5-meta_attributes-rule-expression">
                    <date_spec hours="9-16" weekdays="1-5" id="d-monitor-5-meta_attributes-rule-expression-date_spec"/>
                  </date_expression>
                </rule>
                <nvpair name="timeout" value="5" id="d-monitor-5-meta_attributes-timeout"/>
              </meta_attributes>
            </op>
          </operations>
        </primitive>
      </clone>
      <master id="m">
        <meta_attributes id="m-meta_attributes">
          <nvpair name="notify" value="true" id="m-meta_attributes-notify"/>
        </meta_attributes>
        <primitive id="e" class="ocf" provider="pacemaker" type="Stateful">
          <instance_attributes id="e-instance_attributes">
            <nvpair name="fake" value="implicit" id="e-instance_attributes-fake"/>
            <nvpair name="re" value="a\.b\c" id="e-instance_attributes-re"/>
          </instance_attributes>
          <operations>
            <op name="monitor" timeout="5" interval="0" id="e-monitor-0"/>
          </operations>
        </primitive>
      </master>
      <group id="fg" description="both">
        <meta_attributes id="fg-meta_attributes">
          <nvpair name="priority" value="2" id="fg-meta_attributes-priority"/>
        </meta_attributes>
        <instance_attributes id="fg-instance_attributes">
          <nvpair name="x" value="y" id="fg-instance_attributes-x"/>
        </instance_attributes>
        <primitive id="f" class="lsb" type="f">
          <operations>
            <op name="monitor" interval="60s" timeout="30s" id="f-monitor-60s"/>
          </operations>
        </primitive>
        <primitive id="g" class="service" type="g"/>
      </group>
      <bundle id="box">
        <docker image="web:1" replicas="2"/>
        <network ip-range-start="192.0.2.100">
          <port-mapping id="web-port" port="80"/>
        </network>
        <storage>
          <storage-mapping id="web-root" source-dir="/srv" target-dir="/www" options="rw"/>
        </storage>
        <primitive id="h" class="ocf" provider="pacemaker" type="Dummy"/>
        <meta_attributes id="box-meta_attributes">
          <nvpair name="priority" value="1" id="box-meta_attributes-priority"/>
        </meta_attributes>
      </bundle>
      <primitive id="i" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id-ref="shared"/>
      </primitive>
      <primitive id="p1" class="stonith" type="fence_one"/>
      <primitive id="p2" class="stonith" type="fence_two"/>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="a" role="Started" resource-discovery="never" score="-INFINITY" node="elm"/>
      <rsc_location id="l2" rsc-pattern="^[ab]$" score="50" node="ash"/>
      <rsc_location id="l3">
        <resource_set id="l3-0">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
        </resource_set>
        <rule id="big" score="10">
          <expression operation="defined" attribute="kind" id="big-expression"/>
          <expression operation="gt" attribute="cpu" type="number" value="2" id="big-expression-0"/>
        </rule>
        <rule score-attribute="pingd" id="l3-rule">
          <expression operation="defined" attribute="pingd" id="l3-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_location id="l4" rsc="m">
        <rule role="Promoted" score="INFINITY" boolean-op="or" id="l4-rule">
          <date_expression operation="lt" end="2030-01-01" id="l4-rule-expression"/>
          <date_expression operation="gt" start="2020-01-01 10:00:00Z" id="l4-rule-expression-0"/>
          <date_expression operation="in_range" start="2021-01-01" end="2022-01-01" id="l4-rule-expression-1"/>
          <date_expression operation="in_range" start="2021-01-01" id="l4-rule-expression-2">
            <duration months="2" id="l4-rule-expression-2-duration"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="l5" rsc="c">
        <rule id-ref="big"/>
      </rsc_location>
      <rsc_location id="l6" rsc="c">
        <rule score="INFINITY" id="l6-rule">
          <expression operation="eq" attribute="#uname" value="ash" id="l6-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="c1" score="INFINITY" node-attribute="rack" rsc="a" with-rsc="m" with-rsc-role="Promoted"/>
      <rsc_colocation id="c2" score="-INFINITY">
        <resource_set id="c2-0">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
          <resource_ref id="c"/>
        </resource_set>
      </rsc_colocation>
      <rsc_colocation id="c3" score="100">
        <resource_set id="c3-0">
          <resource_ref id="a"/>
        </resource_set>
        <resource_set sequential="false" id="c3-1">
          <resource_ref id="b"/>
          <resource_ref id="c"/>
        </resource_set>
        <resource_set role="Promoted" id="c3-2">
          <resource_ref id="m"/>
        </resource_set>
        <resource_set id="c3-3">
          <resource_ref id="fg"/>
          <resource_ref id="i"/>
        </resource_set>
      </rsc_colocation>
      <rsc_colocation id="c4" score="INFINITY">
        <resource_set require-all="false" sequential="false" id="c4-0">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
        </resource_set>
        <resource_set id="c4-1">
          <resource_ref id="c"/>
        </resource_set>
      </rsc_colocation>
      <rsc_colocation id="c5" score="INFINITY">
        <resource_set sequential="false" id="c5-0">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
        </resource_set>
      </rsc_colocation>
      <rsc_colocation id="c6" score="INFINITY">
        <resource_set require-all="false" id="c6-0">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
        </resource_set>
        <resource_set require-all="false" sequential="false" id="c6-1">
          <resource_ref id="c"/>
          <resource_ref id="i"/>
        </resource_set>
      </rsc_colocation>
      <rsc_colocation id="c7" score="INFINITY">
        <resource_set id="c7-0">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="o1" first="a" then="b"/>
      <rsc_order id="o2" kind="Mandatory" symmetrical="false" first="m" first-action="promote" then="a" then-action="start"/>
      <rsc_order id="o3" kind="Serialize">
        <resource_set id="o3-0">
          <resource_ref id="a"/>
        </resource_set>
        <resource_set sequential="false" id="o3-1">
          <resource_ref id="b"/>
          <resource_ref id="c"/>
        </resource_set>
      </rsc_order>
      <rsc_order id="o4" kind="Mandatory">
        <resource_set action="promote" id="o4-0">
          <resource_ref id="m"/>
        </resource_set>
        <resource_set action="start" id="o4-1">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
        </resource_set>
        <resource_set id="o4-2">
          <resource_ref id="c"/>
        </resource_set>
      </rsc_order>
      <rsc_order id="o5" kind="Optional">
        <resource_set sequential="false" action="promote" id="o5-0">
          <resource_ref id="m"/>
        </resource_set>
        <resource_set sequential="false" id="o5-1">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
        </resource_set>
        <resource_set id="o5-2">
          <resource_ref id="c"/>
        </resource_set>
      </rsc_order>
      <rsc_order id="o6" kind="Optional">
        <resource_set sequential="false" id="o6-0">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
          <resource_ref id="c"/>
        </resource_set>
      </rsc_order>
      <rsc_ticket id="t1" ticket="site" loss-policy="demote" rsc="m" rsc-role="Promoted"/>
      <rsc_ticket id="t2" ticket="site">
        <resource_set id="t2-0">
          <resource_ref id="a"/>
          <resource_ref id="b"/>
        </resource_set>
      </rsc_ticket>
    </constraints>
    <tags>
      <tag id="both">
        <obj_ref id="a"/>
        <obj_ref id="b"/>
      </tag>
    </tags>
    <fencing-topology>
      <fencing-level target="ash" index="1" devices="p1" id="fencing"/>
      <fencing-level target="ash" index="2" devices="p1,p2" id="fencing-0"/>
      <fencing-level index="1" devices="p2" target-attribute="rack" target-value="1" id="fencing-1"/>
      <fencing-level index="1" devices="p2" target-pattern="e.*" id="fencing-2"/>
      <fencing-level index="2" devices="p1" target-pattern="e.*" id="fencing-3"/>
    </fencing-topology>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="100" id="rsc-options-resource-stickiness"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-options">
        <nvpair name="timeout" value="60" id="op-options-timeout"/>
      </meta_attributes>
    </op_defaults>
    <alerts>
      <alert id="mail" path="/usr/bin/mail.sh">
        <instance_attributes id="mail-instance_attributes">
          <nvpair name="from" value="root" id="mail-instance_attributes-from"/>
        </instance_attributes>
        <meta_attributes id="mail-meta_attributes">
          <nvpair name="timeout" value="5s" id="mail-meta_attributes-timeout"/>
        </meta_attributes>
        <select>
          <select_fencing/>
          <select_attributes>
            <attribute name="standby" id="mail-0"/>
          </select_attributes>
        </select>
        <recipient id="mail-recipient-1" value="admin">
          <meta_attributes id="mail-recipient-1-meta_attributes">
            <nvpair name="timeout" value="9s" id="mail-recipient-1-meta_attributes-timeout"/>
          </meta_attributes>
        </recipient>
        <recipient id="mail-recipient-2" value="/var/log/x"/>
      </alert>
    </alerts>
  </configuration>
</cib>
