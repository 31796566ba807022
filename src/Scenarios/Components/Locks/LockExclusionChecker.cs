namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S7: no two clients hold conflicting locks, and no lock value is stale without being marked so. An
/// exclusive entry of the replicated state counts as a lock. A client holds a lock from when it receives the grant
/// until it releases the lock, learns that it has lost it, or can no longer run.
/// </summary>
internal sealed class LockExclusionChecker(IProgramTruth truth) : IChecker
{
    private readonly SingleHolderChecker _entryChecker = new(truth);
    private LockLedger? _locks;

    /// <summary>Whether the run has used any lock or exclusive entry, so that there was something to check.</summary>
    public bool IsExercised => _locks is { IsUsed: true } || truth.Holders.Count > 0;

    public Aspect Judges => Aspect.Operators;

    /// <summary>Returns a description of a violation, or null if there is none.</summary>
    public string? Look()
    {
        // Only the simulator runs clients of lockspaces. In the lab, _locks stays null and only entries are checked.
        _locks ??= truth.GetSimulatorTruthOrSkip("the locks of lockspaces", isNeeded: false)?.Locks;
        return _locks?.FindViolation() ?? _entryChecker.Check();
    }
}
