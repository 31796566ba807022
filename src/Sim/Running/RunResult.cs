using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The result of running a scenario with one seed.</summary>
/// <param name="Claims">The results of the claims, in the order of the file.</param>
/// <param name="Promises">The results of the invariants that the scenario expects to hold.</param>
/// <param name="Events">The number of events that the simulator has processed.</param>
/// <param name="TraceHash">A hash of the run's trace. A deterministic repetition has the same hash.</param>
/// <param name="Checkpoints">The trace hash after every <see cref="Trace.CheckpointEvery"/> entries.</param>
/// <param name="Metrics">By name, each value that was measured: microseconds, or counts.</param>
/// <param name="Story">Key events in order.</param>
/// <param name="Bug">The internal error of Ocf that ended the run; empty if there was none.</param>
/// <param name="Recording">The recording, if the options asked for one.</param>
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
    /// <summary>How many disk states the planned crash could have left; 0 if the run did not reach the crash.</summary>
    public int CrashStates { get; init; }

    /// <summary>Which faults were carried out and which states were reached.</summary>
    public required Coverage Coverage { get; init; }

    /// <summary>What the clients of each workload observed.</summary>
    public IReadOnlyList<WorkloadHistory> Histories { get; init; } = [];

    /// <summary>The faults and commands that were injected, in order.</summary>
    public IReadOnlyList<Deed> Deeds { get; init; } = [];

    /// <summary>Whether <see cref="Deeds"/> is truncated, because more were injected than it keeps.</summary>
    public bool DeedsAreCut { get; init; }

    /// <summary>
    /// The <see cref="Metrics"/>, plus <see cref="OpenOutage.Duration"/> for each outage that had not ended.
    /// </summary>
    internal IReadOnlyDictionary<string, IReadOnlyList<long>> ValuesForLimits { get; init; } = Metrics;

    /// <summary>Remarks on the evidence that the run lacks.</summary>
    internal IReadOnlyList<Remark> Remarks { get; init; } = [];

    /// <summary>The state of the nodes at each liveness failure, and at the end of an undecided run.</summary>
    internal IReadOnlyList<Standstill> Standstills { get; init; } = [];

    /// <summary>The configurations from the run's cluster files, for the <see cref="Symptom"/> of a failure.</summary>
    internal IReadOnlyList<ClusterConfiguration> Files { get; init; } = [];

    /// <summary>The actual verdict of the run, regardless of which one the scenario expects.</summary>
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
        Claims.Where(IsUndecided).Select(result => (result.Claim.Id, result.Explanation)).Concat(
            from result in Promises
            where result.Verdict == Verdict.Undecided
            select (result.Promise.Id, result.Pending ?? result.Promise.WhyUnknown));

    /// <summary>
    /// Returns what each node was waiting for and warning of, from the first snapshot at or after the given time. A
    /// snapshot is made when a liveness invariant fails.
    /// </summary>
    public IEnumerable<string> DescribeWaits(TimeSpan at) => FindFirstStandstillFrom(at)?.FormatLines() ?? [];

    internal Standstill? FindFirstStandstillFrom(TimeSpan at) => Standstills.FirstOrDefault(each => each.At >= at);

    // A 'sometimes' claim that did not come true in this run may come true with another seed, so it is judged over all
    // runs of the scenario and not here.
    private static bool IsUndecided(ClaimResult result) =>
        result.Verdict == Verdict.Undecided && result.Claim.Kind != ClaimKind.Sometimes;
}
