using Ocf.Configuration;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.Cli;

/// <summary>What a command that runs scenarios found out; every form of output is made from this.</summary>
internal sealed record RunReport(DateTimeOffset StartedAt, TimeSpan WallTime, IReadOnlyList<ScenarioReport> Scenarios)
{
    public int Passed => Scenarios.Count(scenario => scenario.Verdict == RunVerdict.Passed);

    /// <summary>The gravest of what the scenarios came to.</summary>
    public int ExitCode => Scenarios.Select(scenario => scenario.Verdict).DefaultIfEmpty().Max() switch
    {
        RunVerdict.Bug => Cli.ExitCode.InternalError,
        RunVerdict.Nondeterministic => Cli.ExitCode.Nondeterministic,
        RunVerdict.Failed => Cli.ExitCode.ClaimFailed,
        RunVerdict.Undecided => Cli.ExitCode.Undecided,
        _ => Cli.ExitCode.Success,
    };

    /// <summary>The report under <c>--strict</c>, in which a remark fails its scenario.</summary>
    public RunReport Strictly() => this with { Scenarios = [.. Scenarios.Select(scenario => scenario.Strictly())] };
}

/// <summary>What a scenario came to over all its seeds, gravest last.</summary>
internal enum RunVerdict
{
    Passed,
    Undecided,
    Failed,

    /// <summary>The same seed gave two different runs.</summary>
    Nondeterministic,

    /// <summary>Something broke in Ocf itself.</summary>
    Bug,
}

/// <summary>One scenario, over all the seeds that it was run with.</summary>
/// <param name="World">Where it ran: <c>sim</c> or <c>real</c>.</param>
/// <param name="TraceHash">Of the one run, or over the hashes of all runs in the order of their seeds.</param>
/// <param name="Story">What happened in the first run, for people.</param>
/// <param name="Note">What is to be said about the result besides the claims; empty if nothing is.</param>
/// <param name="Repeat">The command that does it all again.</param>
internal sealed record ScenarioReport(
    string World,
    string FileName,
    string Name,
    string Summary,
    SeedSet Seeds,
    RunVerdict Verdict,
    TimeSpan VirtualTime,
    TimeSpan WallTime,
    long Events,
    string TraceHash,
    IReadOnlyList<ClaimReport> Claims,
    IReadOnlyList<LimitResult> Limits,
    IReadOnlyList<StoryLine> Story,
    string Note,
    string Repeat)
{
    /// <summary>The <see cref="World"/> in which a run is a function of its seed.</summary>
    public const string Simulated = "sim";

    /// <summary>The <see cref="World"/> of real processes.</summary>
    public const string Real = "real";

    /// <summary>By which the runs were judged.</summary>
    public Testbed Testbed { get; init; } = StandardTestbed.Testbed;

    /// <summary>The seed of the run that is shown event by event: the first that failed, or else the first.</summary>
    public ulong ShownSeed { get; init; } = Seeds.All().FirstOrDefault();

    /// <summary>What the runs measured; empty if no results are wanted.</summary>
    public MetricTable Metrics { get; init; } = new(StandardTestbed.Testbed);

    /// <summary>What the last run in the same folder measured; null if there was none.</summary>
    public MetricTable? LastMetrics { get; init; }

    /// <summary>With which a simulated run is repeated.</summary>
    public RunOptions Options { get; init; } = RunOptions.Default;

    /// <summary>All simulated runs that did not hold.</summary>
    public FailureGroups Groups { get; init; } = new();

    public ExcusedRuns Excused { get; init; } = new();

    /// <summary>What the runs reached; null where that is not counted.</summary>
    public Coverage? Coverage { get; init; }

    /// <summary>Of each workload, what its clients saw in the first run that failed, else in the first.</summary>
    public IReadOnlyList<WorkloadHistory> Histories { get; init; } = [];

    /// <summary>The name of its folder in the results; see <see cref="ResultNames"/>.</summary>
    public string ResultName { get; init; } = Name;

    /// <summary>What the scenario is meant to end with.</summary>
    public Outcome Outcome { get; init; }

    /// <summary>The evidence that the runs lack.</summary>
    public IReadOnlyList<ReportedRemark> Remarks { get; init; } = [];

    /// <summary>Whether the <see cref="Remarks"/> count as failures.</summary>
    public bool RemarksFail { get; init; }

    public ScenarioReport Strictly()
    {
        if (Remarks.Count == 0 || Outcome != Outcome.Pass) return this;
        return this with
        {
            Verdict = Verdict > RunVerdict.Failed ? Verdict : RunVerdict.Failed,
            RemarksFail = true,
            Repeat = $"{Repeat} {RunOutput.Strict}",
        };
    }
}

/// <summary>One claim over all seeds: of the scenario, or one of those that hold always.</summary>
/// <param name="Kind">As the scenario has it (<c>always</c>, ...), or <c>invariant</c>.</param>
/// <param name="Line">Where it stands in the file; zero for an invariant.</param>
/// <param name="Failures">The first few runs in which it failed, or was not decided.</param>
internal sealed record ClaimReport(
    string Id,
    string Kind,
    string Text,
    int Line,
    Verdict Verdict,
    long FailureCount,
    IReadOnlyList<FailedRun> Failures)
{
    public const string Sometimes = "sometimes";

    public JudgementCounts Judgements { get; init; } = new();

    /// <summary>An invariant that passes although no run has judged it.</summary>
    public bool IsVacuous => Verdict == Verdict.Held && Judgements is { Runs: > 0, Judged: 0 };

    /// <summary>One seed that sees it would be enough; these did not, and others may.</summary>
    public bool IsUnseen => Kind == Sometimes && Verdict == Verdict.Undecided;
}

/// <summary>One run in which a claim failed.</summary>
internal sealed record FailedRun(ulong Seed, TimeSpan At, FailureKind? Kind, string Explanation, string Repeat)
{
    /// <summary>Null for all others: of each claim the first failure is explained.</summary>
    public Why? Why { get; init; }

    /// <summary>What the nodes waited for; null for a failure of safety, and on real nodes.</summary>
    public Standstill? Status { get; init; }

    /// <summary>The causes and the waits, a line each.</summary>
    public IEnumerable<string> Details => [.. Why?.Lines() ?? [], .. Status?.Lines() ?? []];

    /// <summary>Safety or liveness, the seed, the time, the nodes, and what happened.</summary>
    public string Headline
    {
        get
        {
            var kind = Kind?.ToString().ToLowerInvariant() ?? "not decided";
            var about = Why is { Nodes.Count: > 0 } ? $", about {string.Join(" and ", Why.Nodes)}" : "";
            return $"{kind}, seed {Seed} at {Words.Moment(At)}{about}: {Explanation}";
        }
    }
}

/// <summary>One thing that happened, in words.</summary>
/// <param name="Node">The node that it is about; empty for the scenario itself.</param>
internal sealed record StoryLine(TimeSpan At, string Node, string Kind, string Text)
{
    public static StoryLine Of(KeyEvent told, ClusterConfiguration cluster) => new(
        new TimeSpan(told.Time), told.Node is { } node ? cluster.NameOf(node) : "", told.What.Kind, told.Text);
}
