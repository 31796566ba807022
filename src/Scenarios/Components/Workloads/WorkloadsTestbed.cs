namespace Ocf.Scenarios;

/// <summary>Declares the metrics for the outages and latencies that a workload's clients experience.</summary>
public static class WorkloadsTestbed
{
    public static Metric ClientUnavailableSeconds { get; } = Metric.ForOutages(
        "client_unavailable_seconds",
        "how long no client of a workload got an answer: from the first operation that got none until the next that " +
        "did, once for each such stretch after the first answer",
        static truth => CollectFromAllWorkloads(truth, clients => clients.Outages()),
        static truth => CollectFromAllWorkloads(truth, GetOutagesForLimits));

    public static Metric ClientLatency { get; } = Metric.AtEnd(
        "client_latency",
        MetricUnit.Microseconds,
        "from the invocation of an operation by a client to its answer",
        static truth => CollectFromAllWorkloads(truth, clients => clients.Latencies));

    public static TestbedSlice Slice { get; } = new("workloads")
    {
        Features = [WorkloadFeature.BusyClients, WorkloadFeature.SlowClients],
        Metrics = [ClientUnavailableSeconds, ClientLatency],
        Workloads = [WorkloadKind.KvRegister],
    };

    /// <summary>
    /// Returns the outages to compare with a limit. One that has not ended counts as <c>OpenOutage.Duration</c>.
    /// </summary>
    private static IReadOnlyList<long> GetOutagesForLimits(IClientTimes clients) =>
        clients.IsOutageOpen ? [.. clients.Outages().SkipLast(1), OpenOutage.Duration] : clients.Outages();

    private static long[]? CollectFromAllWorkloads(ITruth truth, Func<IClientTimes, IReadOnlyList<long>> selectTimes) =>
        truth.Clients.Count == 0 ? null : [.. truth.Clients.SelectMany(clients => selectTimes(clients))];
}
