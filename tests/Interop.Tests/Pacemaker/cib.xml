<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="deadtime" name="dc-deadtime" value="3s"/>
        <nvpair id="startup" name="startup-fencing" value="false"/>
        <nvpair id="action" name="stonith-action" value="off"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <primitive id="power" class="stonith" type="fence_machine"/>
      <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
        <instance_attributes id="web-params"><nvpair id="state" name="state" value="/run/web"/></instance_attributes>
        <meta_attributes id="web-meta"><nvpair id="role" name="target-role" value="Stopped"/></meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="first" rsc="web" node="n2" score="20"/>
      <rsc_location id="second" rsc="web" node="n1" score="10"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults"><nvpair id="stay" name="resource-stickiness" value="100"/></meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="operations"><nvpair id="timeout" name="timeout" value="120s"/></meta_attributes>
    </op_defaults>
  </configuration>
  <status/>
</cib>
