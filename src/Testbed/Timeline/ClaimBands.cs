using Ocf.Charts;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Builds one row of the timeline page for each claim. A row consists of bands, which are coloured time intervals. A
/// band covers the time in which the claim was checked: green until it broke, and red from then on. An
/// <c>eventually</c> claim has a band from each trigger to its deadline. Standard invariants that held share one row.
/// </summary>
internal static class ClaimBands
{
    public static IEnumerable<BandRow> Build(TimelineRun run)
    {
        foreach (var result in run.Result.Claims)
        {
            // A "sometimes" claim need not hold in any particular period.
            if (result.Claim.Kind == ClaimKind.Sometimes) continue;
            var title = $"{ToKeyword(result.Claim.Kind)} {result.Claim.Id}";
            var brokenAt = result.Verdict == Verdict.Failed ? result.At.Ticks : -1;
            var text = ClaimText.Format(result.Claim);
            var bands = result.Verdict == Verdict.Undecided
                ? GetWindows(result.Claim, run).Select(window => CreateUndecidedBand(window, $"{title}: {text}"))
                : GetWindows(result.Claim, run)
                    .SelectMany(window => CreateHeldOrBrokenBands(window, title, text, brokenAt, run));
            // The first two arguments are the heading under which the row stands, and the kind of row.
            yield return new BandRow("claims", "claim", title, [.. bands]);
        }

        foreach (var invariant in run.Result.Promises)
        {
            // An invariant is pending if the run ended while it was still waiting for something.
            if (invariant.Pending is { } pending)
                yield return new BandRow(
                    "claims", "claim", invariant.Promise.Id, [CreateUndecidedBand((0, run.End), pending)]);
            if (invariant.Violation is not { } violation) continue;
            var bands =
                CreateHeldOrBrokenBands(
                    (0, run.End), invariant.Promise.Id, invariant.Promise.Sentence, violation.At.Ticks, run);
            yield return new BandRow("claims", "claim", invariant.Promise.Id, [.. bands]);
        }

        var held = run.Result.Promises.Where(invariant => invariant is { Violation: null, Pending: null })
            .Select(invariant => invariant.Promise.Id).ToArray();
        if (held.Length == 0) yield break;
        var names = string.Join(", ", held);
        yield return new BandRow(
            "claims", "claim", "standard invariants", [new Band(From: 0, run.End, "claim-held", $"{names} held")]);
    }

    private static Band CreateUndecidedBand((long From, long Until) window, string text) =>
        new(window.From, window.Until, "claim-open", $"undecided: {text}");

    /// <summary>Builds the bands of one window, which turn from held to broken if the claim broke within it.</summary>
    /// <param name="brokenAt">The time in ticks at which the claim broke, or -1 if it held.</param>
    private static IEnumerable<Band> CreateHeldOrBrokenBands(
        (long From, long Until) window, string title, string text, long brokenAt, TimelineRun run)
    {
        if (brokenAt < 0 || brokenAt > window.Until || brokenAt < window.From)
        {
            yield return new Band(window.From, window.Until, "claim-held", $"{title}: {text}");
            yield break;
        }

        if (brokenAt > window.From) yield return new Band(window.From, brokenAt, "claim-held", $"{title}: {text}");
        yield return new Band(
            brokenAt, Math.Max(window.Until, run.End), "claim-broken", $"BROKEN {title}: {text}",
            EventAt(brokenAt, run));
    }

    /// <summary>
    /// Returns the number of the last event at or before the given time. For a broken claim, that is the event that
    /// broke it.
    /// </summary>
    public static long EventAt(long time, TimelineRun run)
    {
        var events = run.Recording.Events;
        // A binary search for the count of events up to that time. Numbers start at 1, so the count is the number.
        int low = 0, high = events.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (events[middle].Time <= time) low = middle + 1;
            else high = middle;
        }

        return low;
    }

    /// <summary>
    /// Returns the periods, in ticks, in which a claim was checked. A negative step index means that the claim refers
    /// to no step, and a negative end means that the step lasted until the end of the run.
    /// </summary>
    private static IEnumerable<(long From, long Until)> GetWindows(Claim claim, TimelineRun run)
    {
        if (claim.Kind == ClaimKind.Eventually)
        {
            // After is the index of the step whose executions trigger the claim.
            if (claim.After < 0) return [(0, Math.Min(run.End, claim.Within.Ticks))];
            return GetExecutions(claim.After, run)
                .Select(execution => (execution.From, Math.Min(run.End, execution.From + claim.Within.Ticks)));
        }

        // A "recovers" claim is checked from the first execution of the step After until the end of its window.
        if (claim.Kind == ClaimKind.Recovers)
        {
            var start = claim.After < 0 ? 0 : GetExecutions(claim.After, run).FirstOrDefault()?.From ?? run.End;
            var end = ResolveEdge(claim.Window.Until, run.End, run);
            return start < end ? [(start, end)] : [];
        }

        // The claim is checked either during each execution of a step, or between two edges.
        if (claim.Window.During >= 0)
            return GetExecutions(claim.Window.During, run)
                .Select(execution => (execution.From, execution.Until < 0 ? run.End : execution.Until));
        var from = ResolveEdge(claim.Window.From, fallback: 0, run);
        var until = ResolveEdge(claim.Window.Until, run.End, run);
        return from < until ? [(from, until)] : [];
    }

    /// <summary>
    /// Returns the time of an edge, that is, of a window's start or end. An edge is either a fixed time or the first
    /// execution of a step. A step that never ran gives the end of the run.
    /// </summary>
    private static long ResolveEdge(WindowEdge? edge, long fallback, TimelineRun run)
    {
        if (edge is null) return fallback;
        if (edge.Step < 0) return Math.Min(edge.Time.Ticks, run.End);
        return GetExecutions(edge.Step, run).FirstOrDefault()?.From ?? run.End;
    }

    private static IEnumerable<RecordedDeed> GetExecutions(int step, TimelineRun run) =>
        run.Recording.Deeds.Where(execution => execution.Step == run.Scenario.Steps[step]);

    private static string ToKeyword(ClaimKind kind) => kind.ToString().ToLowerInvariant();
}
