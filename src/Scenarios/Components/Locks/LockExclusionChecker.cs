namespace Ocf.Scenarios;

/// <summary>
/// Checks S7: no two clients hold conflicting locks, and no lock value is stale without being marked so. An exclusive
/// entry of the replicated state counts as a lock. A client holds a lock from when it receives the grant until it
/// releases the lock, learns that it has lost it, or can no longer run.
/// </summary>
internal sealed class LockExclusionChecker(IProgramTruth truth) : IChecker
{
    private readonly SingleHolderChecker _entryChecker = new(truth);
    private LockLedger? _locks;

    public bool IsExercised => _locks is { IsUsed: true } || truth.Holders.Count > 0;

    public Aspect Judges => Aspect.Operators;

    public string? Look()
    {
        // Only the simulator runs clients of lockspaces.
        _locks ??= truth.GetSimulatorTruthOrSkip("the locks of lockspaces", isNeeded: false)?.Locks;
        return _locks?.FindViolation() ?? _entryChecker.Check();
    }
}
