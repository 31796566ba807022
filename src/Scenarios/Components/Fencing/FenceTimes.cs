using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>
/// Measures each time from the first request to fence a node until it is confirmed off, in microseconds.
/// </summary>
internal static class FenceTimes
{
    public static IReadOnlyList<long> ListCompleted(ITruth truth) => Measure(truth).Times;

    /// <summary>
    /// Returns the times plus an open outage for each unfinished fencing, whose target is neither confirmed off nor a
    /// member again.
    /// </summary>
    public static IReadOnlyList<long> ListIncludingUnfinished(ITruth truth)
    {
        var (times, requestedAt) = Measure(truth);
        var unfinished =
            truth.Nodes.Where(node => requestedAt[node.Index] >= 0 && !truth.Fenced(node) && !truth.Quorate(node));
        return [.. times, .. Enumerable.Repeat(OpenOutage.Duration, unfinished.Count)];
    }

    /// <returns>The times, and for each node the time of its first unconfirmed request, or -1 if it has none.</returns>
    private static (List<long> Times, long[] Asked) Measure(ITruth truth)
    {
        var times = new List<long>();
        var requestedAt = new long[truth.Nodes.IndexLimit];
        Array.Fill(requestedAt, -1);
        foreach (var entry in truth.Fencing.Entries)
        {
            ref var firstRequestAt = ref requestedAt[entry.Target.Index];
            if (entry.Kind == FencingKind.Asked && firstRequestAt < 0) firstRequestAt = entry.Time;
            if (entry.Kind != FencingKind.Answered || entry.Outcome != PowerOutcome.Off || firstRequestAt < 0) continue;
            times.Add((entry.Time - firstRequestAt) / TimeSpan.TicksPerMicrosecond);
            firstRequestAt = -1;
        }

        return (times, requestedAt);
    }
}
