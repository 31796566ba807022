using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Scenarios;

/// <summary>Declares the invariant, workload, coverage probes and facts for the locks that clients hold.</summary>
public static class LocksTestbed
{
    /// <summary>
    /// The invariant S7 (lock-exclusion), which <see cref="LockExclusionChecker"/> checks: no two clients hold
    /// conflicting locks, and a client is warned if the value that is stored with a lock may be stale.
    /// </summary>
    public static Promise Exclusion { get; } = new(
        "S7",
        "lock-exclusion",
        FailureKind.Safety,
        "no two clients have locks that exclude each other, and no value of a lock is stale without a word",
        "Two clients could act at once for what only one may do, or one could take an old value for the newest. Look "
        + "for a lock that was passed on before the node of its holder was known to be off.",
        static truth => truth is IProgramTruth clientTruth ? new LockExclusionChecker(clientTruth) : null)
    {
        // Shown if the test environment runs no clients, so that the invariant cannot be checked.
        WhyUnknown = "this world plays no clients",
        Exemptions = [UnfencedPairExemption.Definition, FrozenNodeExemption.Definition],
    };

    /// <summary>Registers the checks of locks with the testbed. A probe counts how often runs reach a case.</summary>
    public static TestbedSlice Slice { get; } = new("locks")
    {
        Promises = [Exclusion],
        Observes = [typeof(LockMasterOpened)],
        Workloads = [WorkloadKind.Locks],
        Probes =
        [
            // The master is the node that grants locks. After a view change it recovers them, and reports how many it
            // has recovered (Names), how many may have a stale value (Stale), and how many have a value that is known
            // to be the newest only because a holder vouches for it (Witnessed).
            Probe.Of<LockMasterOpened>("locks: a master takes over locks", opened => opened.Names > 0),
            Probe.Of<LockMasterOpened>("locks: a value may be stale after a recovery", opened => opened.Stale > 0),
            Probe.Of<LockMasterOpened>("locks: a witness keeps a value good", opened => opened.Witnessed > 0),
        ],
        Facts = LiveFacts.Locks,
    };
}
