using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>Converts the result of a simulated run into the types that reports use.</summary>
internal static class SimulatedRun
{
    public static SeedOutcome ToOutcome(Scenario scenario, RunResult run) => new(
        run.Seed,
        FormatHash(run.TraceHash),
        run.Events,
        run.VirtualTime,
        ToClaimOutcomes(run),
        [.. ToStoryLines(scenario.For(run.Seed), run)],
        run.Bug)
    {
        Histories = run.Histories,
        Verdict = run.Verdict,
        Remarks = run.Remarks,
    };

    /// <summary>
    /// Converts the results of the run's claims and invariants. One that was waiting for progress also gets a snapshot
    /// of the nodes' status (a "standstill"), which shows what they were waiting for.
    /// </summary>
    public static IReadOnlyList<ClaimOutcome> ToClaimOutcomes(RunResult run)
    {
        var claims = run.Claims.Select(ToOutcome);
        var invariants = run.Promises.Select(result => ToOutcome(result, run.VirtualTime));
        return [.. claims.Concat(invariants).Select(AddStatus)];

        ClaimOutcome AddStatus(ClaimOutcome each) =>
            WasWaitingForProgress(each, run) ? each with { Status = run.FindFirstStandstillFrom(each.At) } : each;
    }

    public static string FormatHash(ulong hash) => hash.ToString("x16");

    /// <summary>Returns whether the claim is a liveness failure, or is one that left the run undecided.</summary>
    private static bool WasWaitingForProgress(ClaimOutcome claim, RunResult run)
    {
        if (claim.Verdict == Verdict.Failed) return claim.Failure == FailureKind.Liveness;
        return claim is { Verdict: Verdict.Undecided, Kind: not ClaimReport.Sometimes }
            && run.Verdict == Verdict.Undecided;
    }

    /// <summary>
    /// Returns the timeline without consecutive duplicates. For example, both a machine and its daemon report a power
    /// cut.
    /// </summary>
    private static IEnumerable<StoryLine> ToStoryLines(Scenario scenario, RunResult run)
    {
        KeyEvent? previous = null;
        foreach (var change in run.Story)
        {
            if (change.Text == previous?.Text && change.Node == previous.Node) continue;
            previous = change;
            yield return StoryLine.FromKeyEvent(change, scenario.Cluster);
        }
    }

    private static ClaimOutcome ToOutcome(ClaimResult result) => new(
        result.Claim.Id,
        result.Claim.Kind.ToString().ToLowerInvariant(),
        ClaimText.Format(result.Claim),
        result.Claim.Line,
        result.Verdict,
        result.Kind,
        result.At,
        result.Explanation,
        result.Seen);

    private static ClaimOutcome ToOutcome(PromiseResult result, TimeSpan end) => new(
        result.Promise.Id,
        "invariant",
        result.Promise.Sentence,
        Line: 0,
        result.Verdict,
        result.Violation?.Kind,
        result.Violation?.At ?? end,
        result.Violation?.Explanation ?? result.Pending ?? "",
        Seen: true,
        result);
}
