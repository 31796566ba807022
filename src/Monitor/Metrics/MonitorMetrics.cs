using static Ocf.Monitor.Metric;

namespace Ocf.Monitor;

/// <summary>The state of the monitor's SNMP session and alert delivery.</summary>
internal sealed record DeliveryStatus(bool? IsSnmpConnected, bool IsAlerting, IReadOnlyList<AlertCount> Alerts);

/// <summary>Metrics of the monitor itself, which are available even if the node does not answer.</summary>
internal static class MonitorMetrics
{
    public static IReadOnlyList<MetricFamily> Create(IClusterObserver observer, Func<DeliveryStatus> deliveries) =>
    [
        Flag("ocf_up", "Whether the local node answers. If not, all that it reports is absent.", s => s.IsAnswering),
        Number("ocf_event_sequence", "The sequence number of the newest event.", _ => observer.LastSequence),
        Flag("ocf_snmp_connected", "Whether the monitor has a session with snmpd; absent without --agentx.",
            _ => deliveries().IsSnmpConnected),
        Flag("ocf_alerts_up", "Whether the node has assigned its alerts to the monitor.", _ => deliveries().IsAlerting),
        new Metric("ocf_alerts_total", ["alert", "outcome"], "Calls of alert agents: delivered, failed or dropped.",
            _ => deliveries().Alerts.SelectMany(each => new Sample[]
            {
                new(each.Delivered, each.Alert, "delivered"), new(each.Failed, each.Alert, "failed"),
                new(each.Dropped, each.Alert, "dropped"),
            })),
        new Metric("ocf_alerts_queued", ["alert"], "The alerts that wait for their agent.",
            _ => deliveries().Alerts.Select(each => new Sample(each.Queued, each.Alert))),
        Number("process_resident_memory_bytes", "The memory of the monitor.", _ => Environment.WorkingSet),
        Number("process_cpu_seconds_total", "The processor time of the monitor.",
            _ => Environment.CpuUsage.TotalTime.TotalSeconds),
    ];
}
