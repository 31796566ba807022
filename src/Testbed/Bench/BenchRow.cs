namespace Ocf.TestbedCli;

/// <summary>
/// One row of benchmark results: the throughput of a simulated cluster, a search or a history check. All use one core,
/// except the search over whole runs, which uses all cores.
/// </summary>
/// <param name="Workload">
/// What was measured:
/// <list type="bullet">
/// <item>A simulated cluster: <c>idle</c>, <c>faults</c>, or <c>resources</c> (a failover of many resources).</item>
/// <item>A search over whole runs of one virtual minute each: <c>explore</c>.</item>
/// <item>A search over schedules of 250 choices each: <c>schedules</c> or <c>coyote</c>.</item>
/// <item>
/// A linearizability check: <c>history</c> if the history is linearizable, and <c>violated</c> if not. Its clients are
/// counted as nodes, and its operations as events.
/// </item>
/// </list>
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
    /// <summary>Whether the row appears in the plot, which shows only the idle and the faulty clusters.</summary>
    public bool IsPlotted => Workload is "idle" or "faults";

    public string Name => $"{Nodes} {Workload}";

    public long EventsPerSecond => (long)(Events / WallTime.TotalSeconds);

    public long VirtualSecondsPerSecond => (long)(VirtualTime / WallTime);

    public double RunsPerSecond => Runs / WallTime.TotalSeconds;

    public double BytesPerEvent => (double)AllocatedBytes / Math.Max(1, Events);
}
