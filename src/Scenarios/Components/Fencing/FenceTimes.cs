using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>
/// Measures each time from the first request to fence a node until it is confirmed off, in microseconds.
/// </summary>
internal static class FenceTimes
{
    public static IReadOnlyList<long> Of(ITruth truth) => Measure(truth).Times;

    /// <summary>
    /// Returns the times plus an open outage for each unfinished fencing, whose target is neither confirmed off nor a
    /// member again.
    /// </summary>
    public static IReadOnlyList<long> WithOpenOnes(ITruth truth)
    {
        var (times, asked) = Measure(truth);
        var open = truth.Nodes.Where(node => asked[node.Index] >= 0 && !truth.Fenced(node) && !truth.Quorate(node));
        return [.. times, .. Enumerable.Repeat(OpenOutage.Duration, open.Count)];
    }

    /// <returns>The times, and for each node the time of its first unconfirmed request, or -1 if it has none.</returns>
    private static (List<long> Times, long[] Asked) Measure(ITruth truth)
    {
        var times = new List<long>();
        var asked = new long[truth.Nodes.IndexLimit];
        Array.Fill(asked, -1);
        foreach (var entry in truth.Fencing.Entries)
        {
            ref var since = ref asked[entry.Target.Index];
            if (entry.Kind == FencingKind.Asked && since < 0) since = entry.Time;
            if (entry.Kind != FencingKind.Answered || entry.Outcome != PowerOutcome.Off || since < 0) continue;
            times.Add((entry.Time - since) / TimeSpan.TicksPerMicrosecond);
            since = -1;
        }

        return (times, asked);
    }
}
