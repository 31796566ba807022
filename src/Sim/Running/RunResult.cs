using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>What one run of a scenario with one seed came to.</summary>
/// <param name="Claims">In the order of the file.</param>
/// <param name="Promises">The standing invariants that the scenario expects.</param>
/// <param name="Checkpoints">The trace hash after every <see cref="Trace.CheckpointEvery"/> entries.</param>
/// <param name="Metrics">By name, each value that was measured: microseconds, or counts.</param>
/// <param name="Story">Key events in order.</param>
/// <param name="Bug">What broke in Ocf itself, which ended the run; empty if nothing did.</param>
/// <param name="Recording">If the options asked for one.</param>
public sealed record RunResult(
    ulong Seed,
    IReadOnlyList<ClaimResult> Claims,
    IReadOnlyList<PromiseResult> Promises,
    TimeSpan VirtualTime,
    long Events,
    long Steps,
    ulong TraceHash,
    IReadOnlyList<ulong> Checkpoints,
    IReadOnlyDictionary<string, IReadOnlyList<long>> Metrics,
    IReadOnlyList<FencingEntry> Fencing,
    IReadOnlyList<KeyEvent> Story,
    string Bug,
    Recording? Recording = null)
{
    /// <summary>How many states of the disk a planned crash could have left; 0 if it did not come to it.</summary>
    public int CrashStates { get; init; }

    /// <summary>Which faults were carried out and which states were reached.</summary>
    public required Coverage Coverage { get; init; }

    /// <summary>Of each workload: what its clients saw.</summary>
    public IReadOnlyList<WorkloadHistory> Histories { get; init; } = [];

    /// <summary>What was done to the world, in order.</summary>
    public IReadOnlyList<Deed> Deeds { get; init; } = [];

    /// <summary>True if more was done than <see cref="Deeds"/> keeps.</summary>
    public bool DeedsAreCut { get; init; }

    /// <summary>The <see cref="Metrics"/>, with <see cref="OpenOutage.Duration"/> for each outage that lasts.</summary>
    internal IReadOnlyDictionary<string, IReadOnlyList<long>> ValuesForLimits { get; init; } = Metrics;

    /// <summary>The evidence that the run lacks.</summary>
    internal IReadOnlyList<Remark> Remarks { get; init; } = [];

    /// <summary>One for each failure of liveness, and one for the end of an undecided run.</summary>
    internal IReadOnlyList<Standstill> Standstills { get; init; } = [];

    /// <summary>Those of its cluster files, for the <see cref="Symptom"/> of a failure.</summary>
    internal IReadOnlyList<ClusterConfiguration> Files { get; init; } = [];

    /// <summary>What the run says, whatever the scenario is meant to end with.</summary>
    public Verdict Verdict
    {
        get
        {
            if (Bug != "") return Verdict.Failed;
            if (Promises.Any(result => result.Verdict == Verdict.Failed)) return Verdict.Failed;
            if (Claims.Any(claim => claim.Verdict == Verdict.Failed)) return Verdict.Failed;
            return Undecided.Any() ? Verdict.Undecided : Verdict.Held;
        }
    }

    /// <summary>The claims and invariants that the run leaves open, with the reason for each.</summary>
    public IEnumerable<(string Id, string Why)> Undecided =>
        Claims.Where(IsOpen).Select(result => (result.Claim.Id, result.Explanation)).Concat(
            from result in Promises
            where result.Verdict == Verdict.Undecided
            select (result.Promise.Id, result.Pending ?? result.Promise.WhyUnknown));

    /// <summary>The waits and warnings of each node, when the failure of liveness at that time was noticed.</summary>
    public IEnumerable<string> DescribeWaits(TimeSpan at) => StandstillAt(at)?.Lines() ?? [];

    internal Standstill? StandstillAt(TimeSpan at) => Standstills.FirstOrDefault(each => each.At >= at);

    // What this run did not see come true, another may: that is for the sweep to say.
    private static bool IsOpen(ClaimResult result) =>
        result.Verdict == Verdict.Undecided && result.Claim.Kind != ClaimKind.Sometimes;
}
