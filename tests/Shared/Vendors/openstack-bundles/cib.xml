<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="2" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="redis_replication">
        <nvpair name="redis_REPL_INFO" value="controller-0" id="redis_replication-redis_REPL_INFO"/>
      </cluster_property_set>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="have-watchdog" value="false" id="cib-bootstrap-options-have-watchdog"/>
        <nvpair name="dc-version" value="2.1.5-a3f44794f94" id="cib-bootstrap-options-dc-version"/>
        <nvpair name="cluster-infrastructure" value="corosync" id="cib-bootstrap-options-cluster-infrastructure"/>
        <nvpair name="cluster-name" value="tripleo_cluster" id="cib-bootstrap-options-cluster-name"/>
        <nvpair name="stonith-enabled" value="true" id="cib-bootstrap-options-stonith-enabled"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="controller-0">
        <instance_attributes id="controller-0-instance_attributes">
          <nvpair name="galera-role" value="true" id="controller-0-instance_attributes-galera-role"/>
          <nvpair name="rabbitmq-role" value="true" id="controller-0-instance_attributes-rabbitmq-role"/>
          <nvpair name="redis-role" value="true" id="controller-0-instance_attributes-redis-role"/>
          <nvpair name="haproxy-role" value="true" id="controller-0-instance_attributes-haproxy-role"/>
          <nvpair name="cinder-volume-role" value="true" id="controller-0-instance_attributes-cinder-volume-role"/>
        </instance_attributes>
      </node>
      <node id="2" uname="controller-1">
        <instance_attributes id="controller-1-instance_attributes">
          <nvpair name="galera-role" value="true" id="controller-1-instance_attributes-galera-role"/>
          <nvpair name="rabbitmq-role" value="true" id="controller-1-instance_attributes-rabbitmq-role"/>
          <nvpair name="redis-role" value="true" id="controller-1-instance_attributes-redis-role"/>
          <nvpair name="haproxy-role" value="true" id="controller-1-instance_attributes-haproxy-role"/>
          <nvpair name="cinder-volume-role" value="true" id="controller-1-instance_attributes-cinder-volume-role"/>
        </instance_attributes>
      </node>
      <node id="3" uname="controller-2">
        <instance_attributes id="controller-2-instance_attributes">
          <nvpair name="galera-role" value="true" id="controller-2-instance_attributes-galera-role"/>
          <nvpair name="rabbitmq-role" value="true" id="controller-2-instance_attributes-rabbitmq-role"/>
          <nvpair name="redis-role" value="true" id="controller-2-instance_attributes-redis-role"/>
          <nvpair name="haproxy-role" value="true" id="controller-2-instance_attributes-haproxy-role"/>
          <nvpair name="cinder-volume-role" value="true" id="controller-2-instance_attributes-cinder-volume-role"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <bundle id="galera-bundle">
        <podman image="cluster.common.tag/openstack-galera:pcmklatest" network="host" options="--user=root -e KOLLA_CONFIG_STRATEGY=COPY_ALWAYS" replicas="3" promoted-max="3" run-command="/bin/bash /usr/local/bin/kolla_start"/>
        <network control-port="3123"/>
        <storage>
          <storage-mapping id="galera-cfg-files" options="ro" source-dir="/var/lib/kolla/config_files/galera.json" target-dir="/var/lib/kolla/config_files/config.json"/>
          <storage-mapping id="galera-lib" options="rw" source-dir="/var/lib/galera" target-dir="/var/lib/galera"/>
        </storage>
        <primitive id="galera" class="ocf" provider="heartbeat" type="galera">
          <instance_attributes id="galera-instance_attributes">
            <nvpair id="galera-instance_attributes-additional_parameters" name="additional_parameters" value="--open-files-limit=16384"/>
            <nvpair id="galera-instance_attributes-cluster_host_map" name="cluster_host_map" value="controller-0:controller-0.internalapi;controller-1:controller-1.internalapi;controller-2:controller-2.internalapi"/>
            <nvpair id="galera-instance_attributes-enable_creation" name="enable_creation" value="true"/>
            <nvpair id="galera-instance_attributes-wsrep_cluster_address" name="wsrep_cluster_address" value="gcomm://controller-0.internalapi,controller-1.internalapi,controller-2.internalapi"/>
          </instance_attributes>
          <meta_attributes id="galera-meta_attributes">
            <nvpair id="galera-meta_attributes-container-attribute-target" name="container-attribute-target" value="host"/>
            <nvpair id="galera-meta_attributes-master-max" name="master-max" value="3"/>
            <nvpair id="galera-meta_attributes-ordered" name="ordered" value="true"/>
          </meta_attributes>
          <operations>
            <op id="galera-demote-interval-0s" name="demote" interval="0s" timeout="120s"/>
            <op id="galera-monitor-interval-20s" name="monitor" interval="20s" timeout="30s"/>
            <op id="galera-monitor-interval-10s" name="monitor" interval="10s" timeout="30s" role="Master"/>
            <op id="galera-monitor-interval-30s" name="monitor" interval="30s" timeout="30s" role="Slave"/>
            <op id="galera-promote-interval-0s" name="promote" interval="0s" timeout="300s" on-fail="block"/>
            <op id="galera-start-interval-0s" name="start" interval="0s" timeout="120s"/>
            <op id="galera-stop-interval-0s" name="stop" interval="0s" timeout="120s"/>
          </operations>
        </primitive>
      </bundle>
      <bundle id="rabbitmq-bundle">
        <podman image="cluster.common.tag/openstack-rabbitmq:pcmklatest" network="host" options="--user=root -e KOLLA_CONFIG_STRATEGY=COPY_ALWAYS" replicas="3" run-command="/bin/bash /usr/local/bin/kolla_start"/>
        <network control-port="3122"/>
        <storage>
          <storage-mapping id="rabbitmq-cfg-files" options="ro" source-dir="/var/lib/kolla/config_files/rabbitmq.json" target-dir="/var/lib/kolla/config_files/config.json"/>
          <storage-mapping id="rabbitmq-lib" options="rw" source-dir="/var/lib/rabbitmq" target-dir="/var/lib/rabbitmq"/>
        </storage>
        <primitive id="rabbitmq" class="ocf" provider="heartbeat" type="rabbitmq-cluster">
          <instance_attributes id="rabbitmq-instance_attributes">
            <nvpair id="rabbitmq-instance_attributes-set_policy" name="set_policy" value="ha-all ^(?!amq\.).* {&quot;ha-mode&quot;:&quot;exactly&quot;,&quot;ha-params&quot;:2}"/>
          </instance_attributes>
          <meta_attributes id="rabbitmq-meta_attributes">
            <nvpair id="rabbitmq-meta_attributes-container-attribute-target" name="container-attribute-target" value="host"/>
            <nvpair id="rabbitmq-meta_attributes-notify" name="notify" value="true"/>
          </meta_attributes>
          <operations>
            <op id="rabbitmq-monitor-interval-10s" name="monitor" interval="10s" timeout="40s"/>
            <op id="rabbitmq-start-interval-0s" name="start" interval="0s" timeout="200s"/>
            <op id="rabbitmq-stop-interval-0s" name="stop" interval="0s" timeout="200s"/>
          </operations>
        </primitive>
      </bundle>
      <bundle id="redis-bundle">
        <podman image="cluster.common.tag/openstack-redis:pcmklatest" network="host" options="--user=root -e KOLLA_CONFIG_STRATEGY=COPY_ALWAYS" replicas="3" promoted-max="1" run-command="/bin/bash /usr/local/bin/kolla_start"/>
        <network control-port="3124"/>
        <storage>
          <storage-mapping id="redis-cfg-files" options="ro" source-dir="/var/lib/kolla/config_files/redis.json" target-dir="/var/lib/kolla/config_files/config.json"/>
          <storage-mapping id="redis-lib" options="rw" source-dir="/var/lib/redis" target-dir="/var/lib/redis"/>
        </storage>
        <primitive id="redis" class="ocf" provider="heartbeat" type="redis">
          <instance_attributes id="redis-instance_attributes">
            <nvpair id="redis-instance_attributes-wait_last_known_master" name="wait_last_known_master" value="true"/>
          </instance_attributes>
          <meta_attributes id="redis-meta_attributes">
            <nvpair id="redis-meta_attributes-container-attribute-target" name="container-attribute-target" value="host"/>
            <nvpair id="redis-meta_attributes-interleave" name="interleave" value="true"/>
            <nvpair id="redis-meta_attributes-notify" name="notify" value="true"/>
            <nvpair id="redis-meta_attributes-ordered" name="ordered" value="true"/>
          </meta_attributes>
          <operations>
            <op id="redis-demote-interval-0s" name="demote" interval="0s" timeout="120s"/>
            <op id="redis-monitor-interval-45s" name="monitor" interval="45s" timeout="60s"/>
            <op id="redis-monitor-interval-20s" name="monitor" interval="20s" timeout="60s" role="Master"/>
            <op id="redis-monitor-interval-60s" name="monitor" interval="60s" timeout="60s" role="Slave"/>
            <op id="redis-notify-interval-0s" name="notify" interval="0s" timeout="90s"/>
            <op id="redis-promote-interval-0s" name="promote" interval="0s" timeout="120s"/>
            <op id="redis-start-interval-0s" name="start" interval="0s" timeout="200s"/>
            <op id="redis-stop-interval-0s" name="stop" interval="0s" timeout="200s"/>
          </operations>
        </primitive>
      </bundle>
      <bundle id="haproxy-bundle">
        <podman image="cluster.common.tag/openstack-haproxy:pcmklatest" network="host" options="--user=root -e KOLLA_CONFIG_STRATEGY=COPY_ALWAYS" replicas="3" run-command="/bin/bash /usr/local/bin/kolla_start"/>
        <storage>
          <storage-mapping id="haproxy-cfg-files" options="ro" source-dir="/var/lib/kolla/config_files/haproxy.json" target-dir="/var/lib/kolla/config_files/config.json"/>
          <storage-mapping id="haproxy-lib" options="rw" source-dir="/var/lib/haproxy" target-dir="/var/lib/haproxy"/>
        </storage>
      </bundle>
      <bundle id="openstack-cinder-volume">
        <podman image="cluster.common.tag/openstack-cinder-volume:pcmklatest" network="host" options="--user=root -e KOLLA_CONFIG_STRATEGY=COPY_ALWAYS" replicas="1" run-command="/bin/bash /usr/local/bin/kolla_start"/>
        <storage>
          <storage-mapping id="cinder-volume-cfg-files" options="ro" source-dir="/var/lib/kolla/config_files/cinder-volume.json" target-dir="/var/lib/kolla/config_files/config.json"/>
          <storage-mapping id="cinder-volume-lib" options="rw" source-dir="/var/lib/cinder-volume" target-dir="/var/lib/cinder-volume"/>
        </storage>
      </bundle>
      <primitive id="stonith-fence_ipmilan-525400000000" class="stonith" type="fence_ipmilan">
        <instance_attributes id="stonith-fence_ipmilan-525400000000-instance_attributes">
          <nvpair name="ipaddr" value="203.0.113.10" id="stonith-fence_ipmilan-525400000000-instance_attributes-ipaddr"/>
          <nvpair name="lanplus" value="true" id="stonith-fence_ipmilan-525400000000-instance_attributes-lanplus"/>
          <nvpair name="login" value="admin" id="stonith-fence_ipmilan-525400000000-instance_attributes-login"/>
          <nvpair name="passwd" value="example" id="stonith-fence_ipmilan-525400000000-instance_attributes-passwd"/>
          <nvpair name="pcmk_host_list" value="controller-0" id="stonith-fence_ipmilan-525400000000-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="stonith-fence_ipmilan-525400000000-monitor-60s"/>
        </operations>
      </primitive>
      <primitive id="stonith-fence_ipmilan-525400000001" class="stonith" type="fence_ipmilan">
        <instance_attributes id="stonith-fence_ipmilan-525400000001-instance_attributes">
          <nvpair name="ipaddr" value="203.0.113.11" id="stonith-fence_ipmilan-525400000001-instance_attributes-ipaddr"/>
          <nvpair name="lanplus" value="true" id="stonith-fence_ipmilan-525400000001-instance_attributes-lanplus"/>
          <nvpair name="login" value="admin" id="stonith-fence_ipmilan-525400000001-instance_attributes-login"/>
          <nvpair name="passwd" value="example" id="stonith-fence_ipmilan-525400000001-instance_attributes-passwd"/>
          <nvpair name="pcmk_host_list" value="controller-1" id="stonith-fence_ipmilan-525400000001-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="stonith-fence_ipmilan-525400000001-monitor-60s"/>
        </operations>
      </primitive>
      <primitive id="stonith-fence_ipmilan-525400000002" class="stonith" type="fence_ipmilan">
        <instance_attributes id="stonith-fence_ipmilan-525400000002-instance_attributes">
          <nvpair name="ipaddr" value="203.0.113.12" id="stonith-fence_ipmilan-525400000002-instance_attributes-ipaddr"/>
          <nvpair name="lanplus" value="true" id="stonith-fence_ipmilan-525400000002-instance_attributes-lanplus"/>
          <nvpair name="login" value="admin" id="stonith-fence_ipmilan-525400000002-instance_attributes-login"/>
          <nvpair name="passwd" value="example" id="stonith-fence_ipmilan-525400000002-instance_attributes-passwd"/>
          <nvpair name="pcmk_host_list" value="controller-2" id="stonith-fence_ipmilan-525400000002-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="stonith-fence_ipmilan-525400000002-monitor-60s"/>
        </operations>
      </primitive>
      <primitive id="ip-192.0.2.70" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-192.0.2.70-instance_attributes">
          <nvpair name="ip" value="192.0.2.70" id="ip-192.0.2.70-instance_attributes-ip"/>
          <nvpair name="cidr_netmask" value="32" id="ip-192.0.2.70-instance_attributes-cidr_netmask"/>
        </instance_attributes>
        <meta_attributes id="ip-192.0.2.70-meta_attributes">
          <nvpair name="resource-stickiness" value="INFINITY" id="ip-192.0.2.70-meta_attributes-resource-stickiness"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="20s" id="ip-192.0.2.70-monitor-10s"/>
          <op name="start" interval="0s" timeout="20s" id="ip-192.0.2.70-start-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="ip-192.0.2.70-stop-0s"/>
        </operations>
      </primitive>
      <primitive id="ip-198.51.100.70" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-198.51.100.70-instance_attributes">
          <nvpair name="ip" value="198.51.100.70" id="ip-198.51.100.70-instance_attributes-ip"/>
          <nvpair name="cidr_netmask" value="32" id="ip-198.51.100.70-instance_attributes-cidr_netmask"/>
        </instance_attributes>
        <meta_attributes id="ip-198.51.100.70-meta_attributes">
          <nvpair name="resource-stickiness" value="INFINITY" id="ip-198.51.100.70-meta_attributes-resource-stickiness"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="20s" id="ip-198.51.100.70-monitor-10s"/>
          <op name="start" interval="0s" timeout="20s" id="ip-198.51.100.70-start-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="ip-198.51.100.70-stop-0s"/>
        </operations>
      </primitive>
      <primitive id="ip-203.0.113.70" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-203.0.113.70-instance_attributes">
          <nvpair name="ip" value="203.0.113.70" id="ip-203.0.113.70-instance_attributes-ip"/>
          <nvpair name="cidr_netmask" value="32" id="ip-203.0.113.70-instance_attributes-cidr_netmask"/>
        </instance_attributes>
        <meta_attributes id="ip-203.0.113.70-meta_attributes">
          <nvpair name="resource-stickiness" value="INFINITY" id="ip-203.0.113.70-meta_attributes-resource-stickiness"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="20s" id="ip-203.0.113.70-monitor-10s"/>
          <op name="start" interval="0s" timeout="20s" id="ip-203.0.113.70-start-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="ip-203.0.113.70-stop-0s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="location-stonith-controller-0" rsc="stonith-fence_ipmilan-525400000000" score="-10000" node="controller-0"/>
      <rsc_location id="location-stonith-controller-1" rsc="stonith-fence_ipmilan-525400000001" score="-10000" node="controller-1"/>
      <rsc_location id="location-stonith-controller-2" rsc="stonith-fence_ipmilan-525400000002" score="-10000" node="controller-2"/>
      <rsc_location id="location-galera-bundle" rsc="galera-bundle" resource-discovery="exclusive">
        <rule score="0" id="location-galera-bundle-rule">
          <expression operation="eq" attribute="galera-role" value="true" id="location-galera-bundle-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-rabbitmq-bundle" rsc="rabbitmq-bundle" resource-discovery="exclusive">
        <rule score="0" id="location-rabbitmq-bundle-rule">
          <expression operation="eq" attribute="rabbitmq-role" value="true" id="location-rabbitmq-bundle-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-redis-bundle" rsc="redis-bundle" resource-discovery="exclusive">
        <rule score="0" id="location-redis-bundle-rule">
          <expression operation="eq" attribute="redis-role" value="true" id="location-redis-bundle-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-haproxy-bundle" rsc="haproxy-bundle" resource-discovery="exclusive">
        <rule score="0" id="location-haproxy-bundle-rule">
          <expression operation="eq" attribute="haproxy-role" value="true" id="location-haproxy-bundle-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-openstack-cinder-volume" rsc="openstack-cinder-volume" resource-discovery="exclusive">
        <rule score="0" id="location-openstack-cinder-volume-rule">
          <expression operation="eq" attribute="cinder-volume-role" value="true" id="location-openstack-cinder-volume-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_location id="location-ip-192.0.2.70" rsc="ip-192.0.2.70" resource-discovery="exclusive">
        <rule score="0" id="location-ip-192.0.2.70-rule">
          <expression operation="eq" attribute="haproxy-role" value="true" id="location-ip-192.0.2.70-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_order id="order-ip-192.0.2.70-haproxy-bundle-Optional" kind="Optional" first="ip-192.0.2.70" first-action="start" then="haproxy-bundle" then-action="start"/>
      <rsc_colocation id="colocation-ip-192.0.2.70-haproxy-bundle-INFINITY" score="INFINITY" rsc="ip-192.0.2.70" with-rsc="haproxy-bundle"/>
      <rsc_location id="location-ip-198.51.100.70" rsc="ip-198.51.100.70" resource-discovery="exclusive">
        <rule score="0" id="location-ip-198.51.100.70-rule">
          <expression operation="eq" attribute="haproxy-role" value="true" id="location-ip-198.51.100.70-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_order id="order-ip-198.51.100.70-haproxy-bundle-Optional" kind="Optional" first="ip-198.51.100.70" first-action="start" then="haproxy-bundle" then-action="start"/>
      <rsc_colocation id="colocation-ip-198.51.100.70-haproxy-bundle-INFINITY" score="INFINITY" rsc="ip-198.51.100.70" with-rsc="haproxy-bundle"/>
      <rsc_location id="location-ip-203.0.113.70" rsc="ip-203.0.113.70" resource-discovery="exclusive">
        <rule score="0" id="location-ip-203.0.113.70-rule">
          <expression operation="eq" attribute="haproxy-role" value="true" id="location-ip-203.0.113.70-rule-expression"/>
        </rule>
      </rsc_location>
      <rsc_order id="order-ip-203.0.113.70-haproxy-bundle-Optional" kind="Optional" first="ip-203.0.113.70" first-action="start" then="haproxy-bundle" then-action="start"/>
      <rsc_colocation id="colocation-ip-203.0.113.70-haproxy-bundle-INFINITY" score="INFINITY" rsc="ip-203.0.113.70" with-rsc="haproxy-bundle"/>
    </constraints>
    <fencing-topology>
      <fencing-level target="controller-0" index="1" devices="stonith-fence_ipmilan-525400000000" id="fencing"/>
      <fencing-level target="controller-1" index="1" devices="stonith-fence_ipmilan-525400000001" id="fencing-0"/>
      <fencing-level target="controller-2" index="1" devices="stonith-fence_ipmilan-525400000002" id="fencing-1"/>
    </fencing-topology>
    <op_defaults>
      <meta_attributes id="op_defaults-meta_attributes">
        <nvpair name="timeout" value="120s" id="op_defaults-meta_attributes-timeout"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="controller-0" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-galera" name="master-galera" value="100"/>
          <nvpair id="status-1-master-redis" name="master-redis" value="1000"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="controller-1" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-galera" name="master-galera" value="100"/>
          <nvpair id="status-2-master-redis" name="master-redis" value="1"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="controller-2" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-master-galera" name="master-galera" value="100"/>
          <nvpair id="status-3-master-redis" name="master-redis" value="1"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
