using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>The recorded run that a timeline page shows, and its first failure.</summary>
internal sealed record TimelineRun(Scenario Scenario, RunResult Result, Recording Recording)
{
    /// <summary>How long the run continues after a failure. Its consequences show in the first few seconds.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(5);

    /// <summary>The virtual time at which the run ended, in ticks.</summary>
    public long End => Result.VirtualTime.Ticks;

    /// <summary>The first claim or invariant that was broken; null if none was.</summary>
    public BrokenClaim? Broken { get; } = FindFirstBroken(Result);

    /// <summary>The command that repeats the run.</summary>
    public string Repeat { get; init; } = new CommandText("sim run", Scenario.FileName).FormatForSeed(Result.Seed);

    /// <summary>Repeats the run with recording on.</summary>
    /// <param name="withChanges">
    /// Also record the state changes that each event causes in its node, which is many times slower.
    /// </param>
    public static TimelineRun Record(Scenario scenario, ulong seed, RunOptions? options = null, bool withChanges = true)
    {
        scenario = scenario.For(seed);
        var result = ScenarioRunner.Run(
            scenario, seed, (options ?? RunOptions.Default) with
            {
                Record = true,
                RecordChanges = withChanges,
                Aftermath = Aftermath,
            });
        return new TimelineRun(
            scenario, result, result.Recording ?? throw new InvalidOperationException("the run was not recorded"));
    }

    private static BrokenClaim? FindFirstBroken(RunResult run)
    {
        var broken = new List<BrokenClaim>();
        foreach (var claim in run.Claims)
            if (claim.Verdict == Verdict.Failed)
                broken.Add(new BrokenClaim(claim.Claim.Id, claim.Kind, claim.At, claim.Explanation));
        foreach (var invariant in run.Promises)
            if (invariant.Violation is { } violation)
                broken.Add(new BrokenClaim(invariant.Promise.Id, violation.Kind, violation.At, violation.Explanation));
        if (run.Bug != "")
            broken.Add(new BrokenClaim("a bug of Ocf itself", Kind: null, run.VirtualTime, run.Bug.Split('\n')[0]));
        // The sort is stable, so a scenario's claim precedes a standard invariant that broke at the same moment.
        return broken.OrderBy(failure => failure.At).FirstOrDefault();
    }
}

/// <summary>A claim or invariant that a run broke.</summary>
/// <param name="Kind">Null for a bug.</param>
internal sealed record BrokenClaim(string Id, FailureKind? Kind, TimeSpan At, string Explanation);
