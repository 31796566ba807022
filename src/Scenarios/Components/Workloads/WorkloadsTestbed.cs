namespace Ocf.Scenarios;

/// <summary>Declares the metrics for the outages and latencies that a workload's clients experience.</summary>
public static class WorkloadsTestbed
{
    public static Metric ClientUnavailableSeconds { get; } = Metric.OfOutages(
        "client_unavailable_seconds",
        "how long no client of a workload got an answer: from the first operation that got none until the next that " +
        "did, once for each such stretch after the first answer",
        static truth => Each(truth, clients => clients.Outages()),
        static truth => Each(truth, OutagesForLimits));

    public static Metric ClientLatency { get; } = Metric.AtEnd(
        "client_latency",
        MetricUnit.Microseconds,
        "from the invocation of an operation by a client to its answer",
        static truth => Each(truth, clients => clients.Latencies));

    public static TestbedSlice Slice { get; } = new("workloads")
    {
        Features = [WorkloadFeature.Busy, WorkloadFeature.Slow],
        Metrics = [ClientUnavailableSeconds, ClientLatency],
        Workloads = [WorkloadKind.KvRegister],
    };

    /// <summary>
    /// Returns the outages to compare with a limit. One that has not ended counts as <c>OpenOutage.Duration</c>.
    /// </summary>
    private static IReadOnlyList<long> OutagesForLimits(IClientTimes clients) =>
        clients.IsOutageOpen ? [.. clients.Outages().SkipLast(1), OpenOutage.Duration] : clients.Outages();

    private static long[]? Each(ITruth truth, Func<IClientTimes, IReadOnlyList<long>> times) =>
        truth.Clients.Count == 0 ? null : [.. truth.Clients.SelectMany(clients => times(clients))];
}
