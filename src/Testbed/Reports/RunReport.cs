using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>The results of a command that runs scenarios. Every output format is generated from this record.</summary>
internal sealed record RunReport(DateTimeOffset StartedAt, TimeSpan WallTime, IReadOnlyList<ScenarioReport> Scenarios)
{
    public int PassedCount => Scenarios.Count(scenario => scenario.Verdict == RunVerdict.Passed);

    /// <summary>The exit code for the most severe verdict of all scenarios.</summary>
    public int ExitCode => Scenarios.Select(scenario => scenario.Verdict).DefaultIfEmpty().Max() switch
    {
        RunVerdict.Bug => Cli.ExitCode.InternalError,
        RunVerdict.Nondeterministic => Cli.ExitCode.Nondeterministic,
        RunVerdict.Failed => Cli.ExitCode.ClaimFailed,
        RunVerdict.Undecided => Cli.ExitCode.Undecided,
        _ => Cli.ExitCode.Success,
    };

    /// <summary>Returns the report under <c>--strict</c>, in which a remark fails its scenario.</summary>
    public RunReport ApplyStrictMode() =>
        this with { Scenarios = [.. Scenarios.Select(scenario => scenario.ApplyStrictMode())] };
}

/// <summary>The verdict of a scenario over all its seeds, in ascending order of severity.</summary>
internal enum RunVerdict
{
    Passed,
    Undecided,
    Failed,

    /// <summary>The same seed gave two different runs.</summary>
    Nondeterministic,

    /// <summary>A run hit a bug in Ocf itself.</summary>
    Bug,
}

/// <summary>The result of one scenario over all the seeds that it was run with.</summary>
/// <param name="World">Where it ran: <c>sim</c> or <c>real</c>.</param>
/// <param name="TraceHash">
/// The trace hash of the only run, or a hash over the hashes of all runs in the order of their seeds.
/// </param>
/// <param name="Story">The readable timeline of the first run that failed, or else of the first run.</param>
/// <param name="Note">An additional comment on the result. Empty if there is none.</param>
/// <param name="Repeat">The command that repeats all runs.</param>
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
    /// <summary>The <see cref="World"/> value for simulated runs.</summary>
    public const string Simulated = "sim";

    /// <summary>The <see cref="World"/> value for runs with real processes.</summary>
    public const string Real = "real";

    /// <summary>The testbed that judged the runs.</summary>
    public Testbed Testbed { get; init; } = StandardTestbed.Testbed;

    /// <summary>The seed of the run that is shown event by event: the first that failed, or else the first.</summary>
    public ulong ShownSeed { get; init; } = Seeds.All().FirstOrDefault();

    /// <summary>The values that the runs measured. Empty if no results folder was requested.</summary>
    public MetricTable Metrics { get; init; } = new(StandardTestbed.Testbed);

    /// <summary>The metrics of the previous run in the same results folder, or null if there was none.</summary>
    public MetricTable? LastMetrics { get; init; }

    /// <summary>The options for repeating a simulated run.</summary>
    public RunOptions Options { get; init; } = RunOptions.Default;

    /// <summary>All simulated runs in which a claim did not hold.</summary>
    public FailureGroups Groups { get; init; } = new();

    /// <summary>Counts the runs in which an exemption applied.</summary>
    public ExcusedRuns Excused { get; init; } = new();

    /// <summary>The coverage of the runs, or null if it is not measured.</summary>
    public Coverage? Coverage { get; init; }

    /// <summary>
    /// The client history of each workload, from the first run that failed, or else from the first run.
    /// </summary>
    public IReadOnlyList<WorkloadHistory> Histories { get; init; } = [];

    /// <summary>The name of the scenario's folder in the results; see <see cref="ResultNames"/>.</summary>
    public string ResultName { get; init; } = Name;

    /// <summary>The outcome that the scenario is expected to have.</summary>
    public Outcome Outcome { get; init; }

    /// <summary>Remarks about evidence that the runs lack, such as a step that never ran.</summary>
    public IReadOnlyList<ReportedRemark> Remarks { get; init; } = [];

    /// <summary>Whether the <see cref="Remarks"/> count as failures.</summary>
    public bool RemarksFail { get; init; }

    /// <summary>Applies <c>--strict</c>: a scenario that is expected to pass fails if it has a remark.</summary>
    public ScenarioReport ApplyStrictMode()
    {
        if (Remarks.Count == 0 || Outcome != Outcome.Pass) return this;
        return this with
        {
            // Raise the verdict to Failed, but keep a more severe one.
            Verdict = Verdict > RunVerdict.Failed ? Verdict : RunVerdict.Failed,
            RemarksFail = true,
            Repeat = $"{Repeat} {RunOutput.Strict}",
        };
    }
}

/// <summary>
/// The result of one claim over all seeds. The claim is either one of the scenario's own or a standard invariant.
/// </summary>
/// <param name="Kind">The keyword in the scenario (<c>always</c>, ...), or <c>invariant</c>.</param>
/// <param name="Line">The line in the scenario file. Zero for an invariant.</param>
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

    /// <summary>For an invariant: counts how the runs have judged it. Other claims have no counts.</summary>
    public JudgementCounts Judgements { get; init; } = new();

    /// <summary>Whether this is an invariant that passes although no run has judged it.</summary>
    public bool IsVacuous => Verdict == Verdict.Held && Judgements is { Runs: > 0, Judged: 0 };

    /// <summary>
    /// Whether this is a <c>sometimes</c> claim that none of the seeds run so far has satisfied, although other seeds
    /// may.
    /// </summary>
    public bool IsUnseen => Kind == Sometimes && Verdict == Verdict.Undecided;
}

/// <summary>One run in which a claim failed.</summary>
/// <param name="Repeat">The command that repeats the run.</param>
internal sealed record FailedRun(ulong Seed, TimeSpan At, FailureKind? Kind, string Explanation, string Repeat)
{
    /// <summary>The causes of the failure. Set only for the first failure of each claim.</summary>
    public Why? Why { get; init; }

    /// <summary>What the nodes were waiting for. Null for a safety failure, and on real nodes.</summary>
    public Standstill? Status { get; init; }

    /// <summary>The lines that describe the causes of the failure and what the nodes were waiting for.</summary>
    public IEnumerable<string> Details => [.. Why?.FormatLines() ?? [], .. Status?.FormatLines() ?? []];

    /// <summary>A one-line summary: safety or liveness, the seed, the time, the nodes, and the explanation.</summary>
    public string Headline
    {
        get
        {
            var kind = Kind?.ToString().ToLowerInvariant() ?? "not decided";
            var about = Why is { Nodes.Count: > 0 } ? $", about {string.Join(" and ", Why.Nodes)}" : "";
            return $"{kind}, seed {Seed} at {HumanFormat.RunTime(At)}{about}: {Explanation}";
        }
    }
}

/// <summary>One event in the readable timeline of a run.</summary>
/// <param name="Node">The node that it is about; empty for the scenario itself.</param>
internal sealed record StoryLine(TimeSpan At, string Node, string Kind, string Text)
{
    public static StoryLine FromKeyEvent(KeyEvent change, ClusterConfiguration cluster)
    {
        var nodeName = change.Node is { } node ? cluster.NameOf(node) : "";
        return new(new TimeSpan(change.Time), nodeName, change.What.Kind, change.Text);
    }
}
