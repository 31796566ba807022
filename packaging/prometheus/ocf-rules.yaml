# Alert rules for ocf-monitor. Give each cluster a job or a target label of its own.
#
# Every node reports the whole cluster, so `max without (instance)` makes one alert of their reports. Where a minority
# would misjudge the others, only nodes with quorum count.
groups:
  - name: ocf
    rules:
      # These four rules cover whatever `ocf status` reports, also the findings of later releases.
      - alert: OcfCriticalFinding
        expr: max without (instance) (ocf_findings{level="critical"} unless on (job, instance) ocf_quorate == 0)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The health of {{ $labels.job }} is critical ({{ $labels.code }} {{ $labels.subject }} {{ $labels.node }}).
          description: Run `ocf status` for the reason and the remedy.

      # A finding may be absent while the cluster changes, which must not restart the wait.
      - alert: OcfWarningFinding
        expr: |
          max without (instance) (
            last_over_time(ocf_findings{level!="critical"}[2m]) unless on (job, instance) ocf_quorate == 0)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The cluster {{ $labels.job }} needs attention ({{ $labels.code }} {{ $labels.subject }} {{ $labels.node }}).
          description: Run `ocf status` for the reason and the remedy.

      # The health stays bad although no finding fires: the node has no quorum, or the findings keep changing.
      - alert: OcfHealthCritical
        expr: |
          max without (instance) (ocf_health{state="critical"} == 1)
          unless on (job) ALERTS{alertname="OcfCriticalFinding", alertstate="firing"}
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A node of {{ $labels.job }} has reported critical health for five minutes.
          description: Run `ocf status` on each node.

      - alert: OcfHealthNotOk
        expr: |
          max without (instance, state) (ocf_health{state!="ok"} == 1)
          unless on (job) ALERTS{alertname=~"Ocf(CriticalFinding|WarningFinding|HealthCritical)", alertstate="firing"}
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: The health of {{ $labels.job }} has not been OK for twenty minutes.
          description: Run `ocf status` on each node.

      - alert: OcfMonitorDown
        expr: up == 0 and (up{instance=~".*:9664"} or last_over_time(ocf_up[1w]))
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The monitor at {{ $labels.instance }} cannot be scraped.
          description: Check the machine, and run `systemctl status ocf-monitor` there.

      - alert: OcfDaemonDown
        expr: ocf_up == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The daemon at {{ $labels.instance }} does not answer its monitor.
          description: Read the logs of the daemon and the monitor.

      - alert: OcfSnmpDisconnected
        expr: ocf_snmp_connected == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The monitor at {{ $labels.instance }} cannot reach snmpd, and sends no traps.
          description: Read the log of the monitor.

      - alert: OcfAlertsLost
        expr: increase(ocf_alerts_total{outcome!="delivered"}[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Alerts of {{ $labels.alert }} at {{ $labels.instance }} were lost ({{ $labels.outcome }}).
          description: The monitor's log has the cause. If the agent failed, run `ocf alert test {{ $labels.alert }}`.

      - alert: OcfQuorumLost
        expr: ocf_quorate == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The node at {{ $labels.instance }} has no quorum.
          description: Run `ocf quorum` there.

      - alert: OcfStatusIncomplete
        expr: ocf_status_complete == 0 and ocf_quorate == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The node at {{ $labels.instance }} does not know what the other members run.
          description: Resources may be down without an alert. Run `ocf status` on each member.

      - alert: OcfNodeUnclean
        expr: max without (instance) (ocf_node_state{state="unclean"} == 1 and on (job, instance) ocf_quorate == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.node }} is lost and not fenced.
          description: Its resources are not recovered. Run `ocf fence history`.

      - alert: OcfNodeOffline
        expr: |
          max without (instance) (
            ocf_node_state{state=~"offline|detached"} == 1
            and on (job, instance) ocf_quorate == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.node }} is {{ $labels.state }}.
          description: Start it, or remove it from the cluster.

      - alert: OcfNodeFenced
        expr: max without (instance) (increase(ocf_events_total{kind="fence-confirmed"}[10m]) > 0)
        labels: {severity: warning}
        annotations:
          summary: A node of {{ $labels.job }} was fenced in the last ten minutes.
          description: Run `ocf fence history`.

      - alert: OcfLinkImpaired
        expr: avg_over_time(ocf_link_impaired[5m]) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The link {{ $labels.network }} between {{ $labels.instance }} and {{ $labels.peer }} loses packets.
          description: Run `ocf node liveness`.

      - alert: OcfWitnessDown
        expr: ocf_quorum_witness_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The node at {{ $labels.instance }} cannot use its arbiter or quorum disk.
          description: Run `ocf quorum` there.

      - alert: OcfResourceDown
        expr: |
          max without (instance) (
            ocf_resource_running_instances == 0 and ocf_resource_wanted_instances > 0 and ocf_resource_managed == 1
            and on (job, instance) ocf_quorate == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Resource {{ $labels.resource }} is not known to run on any node.
          description: Run `ocf why {{ $labels.resource }}`. If a node is unclean, it may still run there.

      - alert: OcfNoPrimary
        expr: |
          max without (instance) (
            ocf_clone_promoted_instances == 0 and ocf_clone_wanted_promoted_instances > 0
            and on (job, instance) ocf_quorate == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No instance of {{ $labels.clone }} is promoted.
          description: Run `ocf status`.

      - alert: OcfResourceBlocked
        expr: max without (instance) (ocf_resource_state{state="stop-failed"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Resource {{ $labels.resource }} could not be stopped on {{ $labels.node }}.
          description: Stop it by hand, then run `ocf resource cleanup {{ $labels.resource }}`.

      - alert: OcfResourceFailed
        expr: max without (instance) (ocf_resource_failures > 0)
        labels: {severity: warning}
        annotations:
          summary: Resource {{ $labels.resource }} has failed on {{ $labels.node }}.
          description: Run `ocf resource trace {{ $labels.resource }}` there, and clean up after the repair.

      - alert: OcfResourceDegraded
        expr: max without (instance) (ocf_resource_degraded)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Resource {{ $labels.resource }} is degraded on {{ $labels.node }}.
          description: Run `ocf status`.

      - alert: OcfFencingDisabled
        expr: max without (instance) (ocf_fencing_enabled == 0)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Fencing is disabled in {{ $labels.job }}.
          description: A resource may run twice after a failure.

      - alert: OcfFenceDeviceFailed
        expr: max without (instance) (ocf_fence_device_up == 0)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Fence device {{ $labels.device }} has failed its check.
          description: Run `ocf fence device test`.

      - alert: OcfFenceDeviceUnchecked
        expr: |
          max without (instance) (
            ocf_fence_device_info{agent!="fence_watchdog"}
            unless ignoring (agent) ocf_fence_device_check_age_seconds < 600
            and on (job, instance) ocf_quorate == 1)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Fence device {{ $labels.device }} has not been checked for ten minutes.
          description: Run `ocf fence device test`. A device is checked only while one of its targets is a member.

      # The forecast is absent while the cluster changes, which must not restart the wait.
      - alert: OcfWouldNotSurviveFailure
        expr: max without (instance) (last_over_time(ocf_services_at_risk[2m]))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: If {{ $labels.node }} failed, {{ $value }} services would stay down ({{ $labels.cause }}).
          description: Run `ocf status` for the services and the remedy.

      - alert: OcfSurvivalUnknown
        expr: |
          max without (instance) (
            ocf_node_state{state="online"} == 1 unless ignoring (state) ocf_survives_failure
            and on (job, instance) ocf_quorate == 1)
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: It is unknown whether the services would survive a failure of {{ $labels.node }}.
          description: Run `ocf status` for the reason.

      - alert: OcfTransactionInDoubt
        expr: max without (instance) (ocf_transaction_in_doubt_age_seconds > 300)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: A transaction in {{ $labels.job }} has been in doubt for {{ $value | humanizeDuration }}.
          description: Its stores keep their locks. Run `ocf transaction list`.

      - alert: OcfStateNearlyFull
        expr: max without (instance) (ocf_state_used_bytes / ocf_state_limit_bytes >= 0.8)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The replicated state of {{ $labels.job }} is {{ $value | humanizePercentage }} full.
          description: Run `ocf state list`, and remove what is not needed.

      - alert: OcfMessagesFailed
        expr: max without (instance) (ocf_queue_failed_messages > 0)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The queues of {{ $labels.job }} have {{ $value }} failed messages.
          description: Run `ocf status` for the queues, and then `ocf queue list QUEUE --failed`.

      - alert: OcfJournalSlow
        expr: |
          rate(ocf_journal_sync_duration_seconds_sum[5m]) / rate(ocf_journal_sync_duration_seconds_count[5m]) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A sync of the journal at {{ $labels.instance }} takes {{ $value | humanizeDuration }}.
          description: A slow disk delays failovers. Check the disk of the data directory.
