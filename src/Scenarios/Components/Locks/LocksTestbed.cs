using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Scenarios;

/// <summary>Declares the invariant, workload, coverage probes and facts for the locks that clients hold.</summary>
public static class LocksTestbed
{
    /// <summary>The invariant S7, which <see cref="LockExclusionChecker"/> checks.</summary>
    public static Promise Exclusion { get; } = new(
        "S7",
        "lock-exclusion",
        FailureKind.Safety,
        "no two clients have locks that exclude each other, and no value of a lock is stale without a word",
        "Two clients could act at once for what only one may do, or one could take an old value for the newest. Look "
        + "for a lock that was passed on before the node of its holder was known to be off.",
        static truth => truth is IProgramTruth clientTruth ? new LockExclusionChecker(clientTruth) : null)
    {
        WhyUnknown = "this world plays no clients",
        Exemptions = [UnfencedPairExemption.Definition, FrozenNodeExemption.Definition],
    };

    public static TestbedSlice Slice { get; } = new("locks")
    {
        Promises = [Exclusion],
        Observes = [typeof(LockMasterOpened)],
        Workloads = [WorkloadKind.Locks],
        Probes =
        [
            Probe.Of<LockMasterOpened>("locks: a master takes over locks", opened => opened.Names > 0),
            Probe.Of<LockMasterOpened>("locks: a value may be stale after a recovery", opened => opened.Stale > 0),
            Probe.Of<LockMasterOpened>("locks: a witness keeps a value good", opened => opened.Witnessed > 0),
        ],
        Facts = LiveFacts.Locks,
    };
}
