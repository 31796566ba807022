using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The aggregate result of a scenario over all its seeds. It keeps only the first failed runs and the statistics of
/// all, so a million seeds need hardly more memory than ten.
/// </summary>
public sealed class SweepResult(Scenario scenario)
{
    private const int MaxStoredFailures = 8;

    private readonly List<RunResult> _failures = [];
    private readonly LimitJudge _limits = new(scenario);
    private readonly HashSet<string> _seenClaimIds = new(StringComparer.Ordinal);
    private bool _hasFailedRun;
    private bool _hasUndecidedRun;

    /// <summary>The run with the first seed, or null if there was none.</summary>
    public RunResult? First { get; private set; }

    /// <summary>The first runs that did not hold, in the order of the seeds.</summary>
    public IReadOnlyList<RunResult> Failures => _failures;

    /// <summary>A hash over the trace hashes of all runs, in the order of the seeds.</summary>
    public ulong TraceHash { get; private set; }

    /// <summary>
    /// The <c>sometimes</c> claims that came true in no run. If there are any, the scenario does not test what it says.
    /// </summary>
    public IReadOnlyList<Claim> NeverSeen =>
    [
        .. scenario.Expect.Claims
            .Where(claim => claim.Kind == ClaimKind.Sometimes && !_seenClaimIds.Contains(claim.Id)),
    ];

    /// <summary>The results of the scenario's limits, which bound statistics of a metric over all runs.</summary>
    public IReadOnlyList<LimitResult> Limits => _limits.Judge();

    /// <summary>The coverage summed over all runs.</summary>
    public Coverage Coverage { get; } = new(scenario.Testbed);

    /// <summary>The first run in which Ocf itself broke, or null.</summary>
    public RunResult? Bug { get; private set; }

    /// <summary>The verdict of the sweep, judged against the outcome that the scenario expects.</summary>
    public Verdict Verdict
    {
        get
        {
            if (Bug is not null) return Verdict.Failed;

            // A scenario that demonstrates a bad configuration holds only if some run has failed.
            if (scenario.Outcome == Outcome.Fail) return _hasFailedRun ? Verdict.Held : Verdict.Failed;

            // An exploratory scenario is reported, but not checked.
            if (scenario.Outcome == Outcome.Unknown) return Verdict.Held;

            // Any other scenario must pass.
            if (_hasFailedRun || NeverSeen.Count > 0) return Verdict.Failed;
            if (Limits.Any(limit => limit.Verdict == Verdict.Failed)) return Verdict.Failed;
            return _hasUndecidedRun ? Verdict.Undecided : Verdict.Held;
        }
    }

    /// <summary>Adds the next run. Runs must be added in the order of the seeds.</summary>
    public void Add(RunResult run)
    {
        First ??= run;
        Coverage.Add(run.Coverage);
        if (run.Bug != "") Bug ??= run;
        _hasFailedRun |= run.Verdict == Verdict.Failed;
        _hasUndecidedRun |= run.Verdict == Verdict.Undecided;
        if (run.Verdict != Verdict.Held && _failures.Count < MaxStoredFailures) _failures.Add(run);
        TraceHash = StableHash.Mix(TraceHash, run.TraceHash);
        _limits.Add(run.Seed, run.ValuesForLimits);
        foreach (var claim in run.Claims)
            if (claim.Seen)
                _seenClaimIds.Add(claim.Claim.Id);
    }
}
