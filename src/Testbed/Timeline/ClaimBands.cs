using Ocf.Charts;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>
/// Builds one timeline row for each claim. A band covers the time in which the claim was checked: green until it broke,
/// and red from then on. An <c>eventually</c> claim has a band from each trigger to its deadline. Standard invariants
/// that held share one row.
/// </summary>
internal static class ClaimBands
{
    public static IEnumerable<BandRow> Of(TimelineRun run)
    {
        foreach (var result in run.Result.Claims)
        {
            if (result.Claim.Kind == ClaimKind.Sometimes) continue;
            var title = $"{Word(result.Claim.Kind)} {result.Claim.Id}";
            var broken = result.Verdict == Verdict.Failed ? result.At.Ticks : -1;
            var text = ClaimText.Of(result.Claim);
            var bands = result.Verdict == Verdict.Undecided
                ? Windows(result.Claim, run).Select(window => Undecided(window, $"{title}: {text}"))
                : Windows(result.Claim, run).SelectMany(window => Judged(window, title, text, broken, run));
            yield return new BandRow("claims", "claim", title, [.. bands]);
        }

        foreach (var one in run.Result.Promises)
        {
            if (one.Pending is { } pending)
                yield return new BandRow("claims", "claim", one.Promise.Id, [Undecided((0, run.End), pending)]);
            if (one.Violation is not { } violation) continue;
            var bands = Judged((0, run.End), one.Promise.Id, one.Promise.Sentence, violation.At.Ticks, run);
            yield return new BandRow("claims", "claim", one.Promise.Id, [.. bands]);
        }

        var held = run.Result.Promises.Where(one => one is { Violation: null, Pending: null })
            .Select(one => one.Promise.Id).ToArray();
        if (held.Length == 0) yield break;
        var names = string.Join(", ", held);
        yield return new BandRow(
            "claims", "claim", "standard invariants", [new Band(From: 0, run.End, "claim-held", $"{names} held")]);
    }

    private static Band Undecided((long From, long Until) window, string text) =>
        new(window.From, window.Until, "claim-open", $"undecided: {text}");

    /// <summary>Builds the bands of one window, which turn from held to broken if the claim broke within it.</summary>
    /// <param name="broken">The time in ticks at which the claim broke, or -1 if it held.</param>
    private static IEnumerable<Band> Judged(
        (long From, long Until) window, string title, string text, long broken, TimelineRun run)
    {
        if (broken < 0 || broken > window.Until || broken < window.From)
        {
            yield return new Band(window.From, window.Until, "claim-held", $"{title}: {text}");
            yield break;
        }

        if (broken > window.From) yield return new Band(window.From, broken, "claim-held", $"{title}: {text}");
        yield return new Band(
            broken, Math.Max(window.Until, run.End), "claim-broken", $"BROKEN {title}: {text}", EventAt(broken, run));
    }

    /// <summary>
    /// Returns the number of the last event at or before the given time. For a broken claim, that is the event that
    /// broke it.
    /// </summary>
    public static long EventAt(long time, TimelineRun run)
    {
        var events = run.Recording.Events;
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
    private static IEnumerable<(long From, long Until)> Windows(Claim claim, TimelineRun run)
    {
        if (claim.Kind == ClaimKind.Eventually)
        {
            if (claim.After < 0) return [(0, Math.Min(run.End, claim.Within.Ticks))];
            return RunsOf(claim.After, run)
                .Select(action => (action.From, Math.Min(run.End, action.From + claim.Within.Ticks)));
        }

        if (claim.Kind == ClaimKind.Recovers)
        {
            var start = claim.After < 0 ? 0 : RunsOf(claim.After, run).FirstOrDefault()?.From ?? run.End;
            var end = Edge(claim.Window.Until, run.End, run);
            return start < end ? [(start, end)] : [];
        }

        if (claim.Window.During >= 0)
            return RunsOf(claim.Window.During, run)
                .Select(action => (action.From, action.Until < 0 ? run.End : action.Until));
        var from = Edge(claim.Window.From, otherwise: 0, run);
        var until = Edge(claim.Window.Until, run.End, run);
        return from < until ? [(from, until)] : [];
    }

    /// <summary>Returns the time of a window's start or end, which is either fixed or tied to a step.</summary>
    private static long Edge(WindowEdge? edge, long otherwise, TimelineRun run)
    {
        if (edge is null) return otherwise;
        if (edge.Step < 0) return Math.Min(edge.Time.Ticks, run.End);
        return RunsOf(edge.Step, run).FirstOrDefault()?.From ?? run.End;
    }

    private static IEnumerable<RecordedDeed> RunsOf(int step, TimelineRun run) =>
        run.Recording.Deeds.Where(action => action.Step == run.Scenario.Steps[step]);

    private static string Word(ClaimKind kind) => kind.ToString().ToLowerInvariant();
}
