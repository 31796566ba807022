using Ocf.Cli;
using Ocf.Lab;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Converts the result of a lab run into the <c>ScenarioReport</c> from which all report formats are generated.
/// </summary>
internal static class LabReport
{
    public static ScenarioReport Create(Scenario scenario, LabResult result, LabStack stack)
    {
        var reproduceCommand = new CommandText("real run", scenario.FileName).FormatForSeed(result.Seed)
            + (stack == LabStack.Ocf ? "" : $" --stack {stack.ToArgument()}");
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
            GetVerdict(scenario, result),
            VirtualTime: result.Took,
            WallTime: result.Took,
            Events: 0,
            TraceHash: "",
            [
                .. result.Promises.Select(invariant => CreateInvariantReport(invariant, result, reproduceCommand)),
                .. result.Claims.Select(claim => CreateClaimReport(claim, result, reproduceCommand)),
            ],
            result.Limits,
            [.. result.Story.Select(keyEvent => StoryLine.FromKeyEvent(keyEvent, scenario.Cluster))],
            FormatNote(result)
                + (stack == LabStack.Ocf ? "" : "\nplayed on Pacemaker, without the invariants of Ocf alone"),
            reproduceCommand)
        {
            Testbed = scenario.Testbed,
            ShownSeed = result.Seed,
            Metrics = metrics,
            Outcome = scenario.Outcome,
            Remarks = remarks.GetReportable(runs: 1),
        };
    }

    /// <summary>Compares the verdict of the run with the outcome that the scenario expects.</summary>
    private static RunVerdict GetVerdict(Scenario scenario, LabResult result) =>
        (scenario.Outcome, result.Verdict) switch
        {
            (Outcome.Fail, Verdict.Failed) or (Outcome.Pass, Verdict.Held) => RunVerdict.Passed,
            (Outcome.Fail, Verdict.Held) or (Outcome.Pass, Verdict.Failed) => RunVerdict.Failed,
            (Outcome.Unknown, _) => RunVerdict.Passed,
            _ => RunVerdict.Undecided,
        };

    private static ClaimReport CreateInvariantReport(PromiseResult result, LabResult run, string reproduceCommand)
    {
        var (invariant, violation, _) = result;
        var failures = new List<FailedRun>();
        if (violation is not null)
            failures.Add(
                new FailedRun(run.Seed, violation.At, violation.Kind, violation.Explanation, reproduceCommand));
        // Pending describes a condition that was still unmet when the run ended.
        if (result.Pending is { } pending)
            failures.Add(new FailedRun(run.Seed, run.Took, Kind: null, pending, reproduceCommand));
        var report = new ClaimReport(
            invariant.Id, "invariant", invariant.Sentence, Line: 0, result.Verdict, failures.Count, failures);
        report.Judgements.Add(run.Seed, result);
        return report;
    }

    private static ClaimReport CreateClaimReport(ClaimResult claim, LabResult result, string reproduceCommand)
    {
        // A lab makes only one run, which cannot refute a claim that needs to be true in only some runs.
        var wasNeverTrue = claim is { Claim.Kind: ClaimKind.Sometimes, Seen: false };
        var verdict = wasNeverTrue ? Verdict.Undecided : claim.Verdict;
        var failures = verdict == Verdict.Held
            ? []
            : new List<FailedRun> { new(result.Seed, claim.At, claim.Kind, claim.Explanation, reproduceCommand) };
        return new ClaimReport(
            claim.Claim.Id, claim.Claim.Kind.ToString().ToLowerInvariant(), ClaimText.Format(claim.Claim),
            claim.Claim.Line,
            verdict, failures.Count, failures);
    }

    /// <summary>Returns the report's note: failover times, substituted agents, and undecided invariants.</summary>
    private static string FormatNote(LabResult result)
    {
        var failovers = result.Values[ResourcesTestbed.FailoverSeconds.Name];
        var durations = failovers.Select(each => HumanFormat.Duration(TimeSpan.FromMicroseconds(each)));
        var note = failovers.Count == 0
            ? "failover: none"
            : "failover: " + string.Join(", ", durations)
                + " (from the fault until the lost node is off and everything runs)";
        // Replaced lists the agents for which the lab ran the stock agents Dummy or Stateful instead.
        if (result.Replaced.Count > 0)
            note += $"\nin place of {string.Join(", ", result.Replaced)} ran Dummy or Stateful of resource-agents, " +
                "unmodified";
        foreach (var (invariant, _, isUnknown) in result.Promises)
            if (isUnknown)
                note += $"\n{invariant.Id} is open: {invariant.WhyUnknown}";
        return note + "\njudged by the agents' state files and by a witness log to which all nodes append";
    }
}
