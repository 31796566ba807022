using static Ocf.Monitor.Metric;

namespace Ocf.Monitor;

/// <summary>What the monitor knows without its node.</summary>
internal static class MonitorMetrics
{
    public static IReadOnlyList<Family> Of(IClusterObserver observer) =>
    [
        Flag("ocf_up", "Whether the local node answers. If not, all that it reports is absent.", s => s.IsAnswering),
        Number("ocf_event_sequence", "The sequence number of the newest event.", _ => observer.LastSequence),
        Number("process_resident_memory_bytes", "The memory of the monitor.", _ => Environment.WorkingSet),
        Number("process_cpu_seconds_total", "The processor time of the monitor.",
            _ => Environment.CpuUsage.TotalTime.TotalSeconds),
    ];
}
