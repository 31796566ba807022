namespace Ocf.TestbedCli;

/// <summary>
/// One row of benchmark results: the throughput of a simulated cluster, a search or a history check. All use one core,
/// except the search over whole runs, which uses all cores.
/// </summary>
/// <param name="Workload">
/// For a cluster: <c>idle</c>, <c>faults</c>, or the failover of many <c>resources</c>. For a search: runs of a virtual
/// minute (<c>explore</c>, on all cores), or schedules of 250 choices (<c>schedules</c>, <c>coyote</c>). For a history
/// check: <c>history</c> if the history is linearizable, and <c>violated</c> if not; its clients count as nodes and its
/// operations as events.
/// </param>
/// <param name="Runs">Runs or schedules, for a search.</param>
internal sealed record BenchRow(
    string Workload,
    int Nodes,
    TimeSpan VirtualTime,
    TimeSpan WallTime,
    long Events,
    long AllocatedBytes,
    long Runs = 0)
{
    public bool IsCluster => Workload is "idle" or "faults";

    public string Name => $"{Nodes} {Workload}";

    public long EventsPerSecond => (long)(Events / WallTime.TotalSeconds);

    public long VirtualSecondsPerSecond => (long)(VirtualTime / WallTime);

    public double RunsPerSecond => Runs / WallTime.TotalSeconds;

    public double BytesPerEvent => (double)AllocatedBytes / Math.Max(1, Events);
}
