using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>
/// Measures how long each fencing of a run took, in microseconds: from the first request to fence a node until the node
/// is confirmed off.
/// </summary>
internal static class FenceTimes
{
    // In place of a request's time: the node has no unconfirmed fencing request.
    private const long NoRequest = -1;

    public static IReadOnlyList<long> ListCompleted(ITruth truth) => Measure(truth).Times;

    /// <summary>
    /// Returns the completed times, plus the marker value <c>OpenOutage.Duration</c> for each unfinished fencing. A
    /// fencing is unfinished if its target is neither off nor back in a view with quorum.
    /// </summary>
    public static IReadOnlyList<long> ListIncludingUnfinished(ITruth truth)
    {
        var (times, requestedAt) = Measure(truth);
        var unfinished =
            truth.Nodes.Where(node => requestedAt[node.Index] >= 0 && !truth.Fenced(node) && !truth.Quorate(node));
        return [.. times, .. Enumerable.Repeat(OpenOutage.Duration, unfinished.Count)];
    }

    /// <returns>The completed times, and for each node the time of its first unconfirmed request.</returns>
    private static (List<long> Times, long[] Asked) Measure(ITruth truth)
    {
        var times = new List<long>();
        var requestedAt = new long[truth.Nodes.IndexLimit];
        Array.Fill(requestedAt, NoRequest);
        foreach (var entry in truth.Fencing.Entries)
        {
            ref var firstRequestAt = ref requestedAt[entry.Target.Index];
            if (entry.Kind == FencingKind.Asked && firstRequestAt < 0) firstRequestAt = entry.Time;
            var isConfirmedOff = entry.Kind == FencingKind.Answered && entry.Outcome == PowerOutcome.Off;
            if (!isConfirmedOff || firstRequestAt < 0) continue;
            times.Add((entry.Time - firstRequestAt) / TimeSpan.TicksPerMicrosecond);
            firstRequestAt = NoRequest;
        }

        return (times, requestedAt);
    }
}
