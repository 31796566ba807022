using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Counts the verdicts of one claim over all runs of a search, and keeps the first runs in which it failed.
/// </summary>
internal sealed class ClaimTally(string id, string kind, string text, int line)
{
    public const int MaxFailures = 3;

    /// <summary>The id and kind of the pseudo-claim under which bugs of Ocf itself are counted.</summary>
    public const string Bug = "bug";

    private readonly List<FoundFailure> _failures = [];

    public string Id => id;

    public string Kind => kind;

    public string Text => text;

    public int Line => line;

    /// <summary>How often the claim got each verdict, if it is an invariant.</summary>
    public JudgementCounts Judgements { get; } = new();

    /// <summary>The number of runs in which the claim failed.</summary>
    public long Failed { get; private set; }

    /// <summary>The number of runs that did not decide the claim.</summary>
    public long Undecided { get; private set; }

    /// <summary>The number of runs in which the claim was true, for a claim that needs to be true only once.</summary>
    public long Seen { get; private set; }

    /// <summary>The first failures, in seed order.</summary>
    public IReadOnlyList<FoundFailure> Failures => _failures;

    /// <summary>
    /// Counts one run. <paramref name="seen"/> says whether the claim was true in it, and <paramref name="failure"/> is
    /// used only if the verdict is a failure.
    /// </summary>
    public void Add(Verdict verdict, bool seen, FoundFailure failure)
    {
        if (seen) Seen++;
        if (verdict == Verdict.Undecided) Undecided++;
        if (verdict != Verdict.Failed) return;
        Failed++;
        if (_failures.Count < MaxFailures) _failures.Add(failure);
    }

    /// <summary>Replaces each kept failure with a more detailed version of it.</summary>
    public void UpdateFailures(Func<FoundFailure, FoundFailure> update)
    {
        for (var i = 0; i < _failures.Count; i++) _failures[i] = update(_failures[i]);
    }

    /// <summary>Merges the results of other runs. The order of merging does not affect the outcome.</summary>
    public void Add(long failed, long undecided, long seen, IEnumerable<FoundFailure> failures)
    {
        Failed += failed;
        Undecided += undecided;
        Seen += seen;
        FoundFailure[] earliest =
        [
            .. _failures.Concat(failures).OrderBy(failure => failure.Seed).ThenBy(failure => failure.Run)
                .Take(MaxFailures),
        ];
        _failures.Clear();
        _failures.AddRange(earliest);
    }
}

/// <summary>A run in which a claim failed.</summary>
/// <param name="Run">The zero-based index of the run among those of its seed.</param>
/// <param name="Kind">Such as <c>safety</c>; empty for a bug.</param>
/// <param name="ReproduceCommand">The command that reproduces the run.</param>
internal sealed record FoundFailure(
    ulong Seed, long Run, decimal AtSeconds, string Kind, string Explanation, string ReproduceCommand)
{
    /// <summary>
    /// The recorded choices of the run. Only the process that made the run has them, and only on request.
    /// </summary>
    public RunTrace? Trace { get; init; }

    /// <inheritdoc cref="FailedRun.Status"/>
    public Standstill? Status { get; init; }

    /// <summary>The path of the trace file, relative to the results folder; empty if none was written.</summary>
    public string TraceFile { get; init; } = "";
}
