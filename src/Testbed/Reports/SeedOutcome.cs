using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>The outcome of one simulated or real run of a scenario, reduced to what a report needs.</summary>
/// <param name="Bug">The bug in Ocf itself that ended the run. Empty if there was none.</param>
/// <param name="Events">The number of events in the run.</param>
/// <param name="Story">The run's timeline, as the report shows it.</param>
internal sealed record SeedOutcome(
    ulong Seed,
    string TraceHash,
    long Events,
    TimeSpan VirtualTime,
    IReadOnlyList<ClaimOutcome> Claims,
    IReadOnlyList<StoryLine> Story,
    string Bug)
{
    /// <summary>The history that the clients of each workload observed.</summary>
    public IReadOnlyList<WorkloadHistory> Histories { get; init; } = [];

    public Verdict Verdict { get; init; }

    public IReadOnlyList<Remark> Remarks { get; init; } = [];
}

/// <summary>The outcome of one claim, or of one standard invariant, in one run.</summary>
/// <param name="Kind">The keyword in the scenario (<c>always</c>, ...), or <c>invariant</c>.</param>
/// <param name="Seen">
/// Whether a <c>sometimes</c> claim came true in this run. One such run is enough for the claim to hold.
/// </param>
internal sealed record ClaimOutcome(
    string Id,
    string Kind,
    string Text,
    int Line,
    Verdict Verdict,
    FailureKind? Failure,
    TimeSpan At,
    string Explanation,
    bool Seen,
    PromiseResult? Invariant = null)
{
    /// <inheritdoc cref="FailedRun.Status"/>
    public Standstill? Status { get; init; }
}
