using Ocf.Lab;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Converts the result of a lab run into the <c>ScenarioReport</c> from which all report formats are generated.
/// </summary>
internal static class LabReport
{
    public static ScenarioReport Of(Scenario scenario, LabResult result, LabStack stack)
    {
        var repeat = new CommandText("real run", scenario.FileName).RepeatSeed(result.Seed)
            + (stack == LabStack.Ocf ? "" : $" --stack {stack.Word()}");
        var metrics = new MetricTable(scenario.Testbed);
        metrics.Add(result.Seed, result.Values);
        var remarks = new RemarkTally();
        remarks.Add(result.Seed, result.Verdict, result.Remarks);
        return new ScenarioReport(
            ScenarioReport.Real,
            scenario.FileName,
            scenario.Name,
            scenario.Summary,
            new SeedSet([new SeedRange(result.Seed, Count: 1)]),
            ResultOf(scenario, result),
            result.Took,
            result.Took,
            Events: 0,
            TraceHash: "",
            [
                .. result.Promises.Select(invariant => Invariant(invariant, result, repeat)),
                .. result.Claims.Select(claim => Claim(claim, result, repeat)),
            ],
            result.Limits,
            [.. result.Story.Select(change => StoryLine.Of(change, scenario.Cluster))],
            Note(result) + (stack == LabStack.Ocf ? "" : "\nplayed on Pacemaker, without the invariants of Ocf alone"),
            repeat)
        {
            Testbed = scenario.Testbed,
            ShownSeed = result.Seed,
            Metrics = metrics,
            Outcome = scenario.Outcome,
            Remarks = remarks.Reported(runs: 1),
        };
    }

    /// <summary>Compares the verdict of the run with the outcome that the scenario expects.</summary>
    private static RunVerdict ResultOf(Scenario scenario, LabResult result) => (scenario.Outcome, result.Verdict) switch
    {
        (Outcome.Fail, Verdict.Failed) or (Outcome.Pass, Verdict.Held) => RunVerdict.Passed,
        (Outcome.Fail, Verdict.Held) or (Outcome.Pass, Verdict.Failed) => RunVerdict.Failed,
        (Outcome.Unknown, _) => RunVerdict.Passed,
        _ => RunVerdict.Undecided,
    };

    private static ClaimReport Invariant(PromiseResult result, LabResult run, string repeat)
    {
        var (invariant, violation, _) = result;
        var failures = new List<FailedRun>();
        if (violation is not null)
            failures.Add(new FailedRun(run.Seed, violation.At, violation.Kind, violation.Explanation, repeat));
        if (result.Pending is { } pending) failures.Add(new FailedRun(run.Seed, run.Took, Kind: null, pending, repeat));
        var report = new ClaimReport(
            invariant.Id, "invariant", invariant.Sentence, Line: 0, result.Verdict, failures.Count, failures);
        report.Judgements.Add(run.Seed, result);
        return report;
    }

    private static ClaimReport Claim(ClaimResult claim, LabResult result, string repeat)
    {
        // A lab makes only one run, which cannot refute a claim that needs to be true in only some runs.
        var unseen = claim is { Claim.Kind: ClaimKind.Sometimes, Seen: false };
        var verdict = unseen ? Verdict.Undecided : claim.Verdict;
        var failed = verdict == Verdict.Held
            ? []
            : new List<FailedRun> { new(result.Seed, claim.At, claim.Kind, claim.Explanation, repeat) };
        return new ClaimReport(
            claim.Claim.Id, claim.Claim.Kind.ToString().ToLowerInvariant(), ClaimText.Of(claim.Claim), claim.Claim.Line,
            verdict, failed.Count, failed);
    }

    /// <summary>Returns the report's note: failover times, substituted agents, and undecided invariants.</summary>
    private static string Note(LabResult result)
    {
        var failovers = result.Values[ResourcesTestbed.FailoverSeconds.Name];
        var note = failovers.Count == 0
            ? "failover: none"
            : "failover: " + string.Join(", ", failovers.Select(each => Words.Span(TimeSpan.FromMicroseconds(each)))) +
                " (from the fault until the lost node is off and everything runs)";
        if (result.Replaced.Count > 0)
            note += $"\nin place of {string.Join(", ", result.Replaced)} ran Dummy or Stateful of resource-agents, " +
                "unmodified";
        foreach (var (invariant, _, isUnknown) in result.Promises)
            if (isUnknown)
                note += $"\n{invariant.Id} is open: {invariant.WhyUnknown}";
        return note + "\njudged by the agents' state files and by a witness log to which all nodes append";
    }
}
