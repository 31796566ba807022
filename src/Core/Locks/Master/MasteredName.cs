using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// A master's state for one lock name (paper 4.5): the claims that hold it or wait for it, its value, and its
/// witnesses. <see cref="LockMaster"/> keeps one for each name in use.
/// </summary>
internal sealed class MasteredName(string name)
{
    // What the master of an earlier view has reported about the name.
    private BroughtValue? _inherited;

    // Whether clients held the name before this view, even if they have released it since.
    private bool _hadHolders;

    public string Name => name;

    public LockQueue Queue { get; } = new();

    public LockValue Value { get; private set; } = LockValue.None;

    /// <summary>How recently the name has had a writer, which decides whether it may have witnesses.</summary>
    public WriterActivity WriterActivity { get; set; }

    /// <summary>Identifies the timer that <see cref="ValueWitnesses"/> has set for this name; zero for none.</summary>
    public ulong WitnessTimerId { get; set; }

    /// <summary>
    /// Requests that wait until all witnesses have resigned; null unless witnesses are being dismissed.
    /// </summary>
    public List<(NodeId From, LockOrder Order)>? DeferredOrders { get; set; }

    public bool HasWitness => Queue.Granted.Any(claim => claim.IsWitness);

    /// <summary>Whether a granted lock could be a witness, but is not one.</summary>
    public bool LacksWitness => Queue.Granted.Any(claim => claim.CanBeWitness && !claim.IsWitness);

    /// <summary>
    /// Returns the value and writer to pass to the next master; null if this master does not know them for certain.
    /// </summary>
    /// <param name="isOpen">Whether this master grants locks, and so knows every change of the value.</param>
    public BroughtValue? GetValueForNextView(bool isOpen)
    {
        Invariant.That(isOpen || DeferredOrders is null);
        if (!isOpen) return _inherited;
        if (Queue.IsEmpty) return null;
        var writer = Queue.Granted.FirstOrDefault(claim => claim.Mode?.IsSoleWriter() == true);
        return new BroughtValue(name, Value, writer?.Id ?? default);
    }

    /// <summary>
    /// Merges what a previous master, or a lock that has ended since, knows about the value and its writer.
    /// </summary>
    public void AcceptValue(BroughtValue inherited)
    {
        Invariant.That(inherited.Name == name);
        Value = LockValue.PickNewer(Value, inherited.Value);
        // A report without a writer wins: a lock that has since ended knows more than its previous master.
        var hasNoWriter = _inherited is { } earlier && earlier.Writer == default;
        _inherited = new BroughtValue(name, Value, hasNoWriter ? default : inherited.Writer);
    }

    /// <summary>
    /// Restores a lock that a client holds. Two conflicting locks can only have been granted on both sides of a
    /// partition, where a lost node was wrongly considered off. The one with the greater token is kept.
    /// </summary>
    /// <returns>The locks that are lost.</returns>
    public IReadOnlyList<LockClaim> Restore(LockClaim claim, LockValue value)
    {
        Invariant.That(claim.Mode is not null && Queue.Find(claim.Id) is null);
        _hadHolders = true;
        Value = LockValue.PickNewer(Value, value);
        LockClaim[] conflicting = Queue.IsEmpty ? [] : [.. Queue.Granted.Where(each => each.Blocks(claim, claim.Mode))];
        if (conflicting.Any(each => each.Token > claim.Token)) return [claim];
        foreach (var loser in conflicting) Queue.Release(loser);
        Add(claim);
        return conflicting;
    }

    /// <summary>Adds a claim that another node has managed until now.</summary>
    public void Add(LockClaim claim)
    {
        Invariant.That(DeferredOrders is null && (claim.CanBeWitness || !claim.IsWitness));
        Queue.Restore(claim);
        if (claim.Mode?.IsSoleWriter() == true || claim.RequestedMode?.IsSoleWriter() == true)
            WriterActivity = WriterActivity.Stirred;
    }

    /// <summary>Removes and returns the deferred orders once all witnesses have resigned; until then, none.</summary>
    public IReadOnlyList<(NodeId From, LockOrder Order)> DequeueDeferredOrders()
    {
        if (DeferredOrders is not { } deferred || HasWitness) return [];
        Invariant.That(WriterActivity == WriterActivity.Stirred);
        DeferredOrders = null;
        return deferred;
    }

    /// <summary>
    /// Decides whether the value is stale, once all members have reported. The value is known to be current only if
    /// something that must have seen the last write has survived: a holder whose mode excludes writers, a witness, or
    /// the previous master.
    /// </summary>
    /// <param name="wasReleasedCleanly">
    /// Whether a writer that is gone has reported all its changes to its master.
    /// </param>
    /// <returns>True if a value that a client wrote is known to be current only thanks to a witness.</returns>
    public bool FinishRecovery(Func<ProgramCall, bool> wasReleasedCleanly)
    {
        Invariant.That(!Queue.HasWaiter && WitnessTimerId == 0);
        var isKnownCurrent = Queue.Granted.Any(claim => claim.Mode > LockMode.ConcurrentRead)
            || IsLastWriteKnown(wasReleasedCleanly);
        if (!isKnownCurrent && !HasWitness) Value = Value with { IsStale = true };
        return !isKnownCurrent && Value is { IsStale: false, Version: > 0 } && !LockKey.IsLockspace(name);
    }

    /// <summary>
    /// Whether no write can have been missed: the previous master knew no writer, or its writer still exists or was
    /// released cleanly. Without a previous master's report, that holds only for a name that nobody has held.
    /// </summary>
    private bool IsLastWriteKnown(Func<ProgramCall, bool> wasReleasedCleanly)
    {
        if (_inherited is not { Writer: var writer }) return !_hadHolders;
        return writer == default || Queue.Find(writer) is not null || wasReleasedCleanly(writer);
    }

    /// <summary>Adopts the value reported by the node that has managed the name until now.</summary>
    public void AcceptValue(LockValue value) => Value = value;

    /// <summary>Stores a new value, if the claim holds a writing mode.</summary>
    public void WriteValue(LockClaim claim, Payload? content)
    {
        Invariant.That(Queue.Find(claim.Id) == claim);
        // After a recovery the holder may have a weaker mode, but then its value has been restored already.
        if (claim.Mode?.IsSoleWriter() == true) Value = Value.AfterConversion(content, claim.Flags, claim.Token);
    }

    /// <summary>
    /// Releases the lock of a client that has died. A writer may have left a half-finished change, so the value becomes
    /// stale.
    /// </summary>
    public void Abandon(LockClaim claim)
    {
        Invariant.That(Queue.Find(claim.Id) == claim);
        if (claim.Mode?.IsSoleWriter() == true) Value = Value with { IsStale = true };
        Queue.Release(claim);
    }

    /// <summary>
    /// Checks a client's request to open the lockspace that this name represents. The first client sets the rules.
    /// </summary>
    /// <returns>The reason for a refusal; null if the client may open it.</returns>
    public LockOutcome? AdmitToLockspace(LockOrder order, ulong token)
    {
        Invariant.That(LockKey.IsLockspace(name) && order.Mode == LockMode.Null);
        if (!Queue.IsEmpty)
        {
            // For a lockspace, IsTry means that it must be new, and the value holds its rules.
            if (order.IsTry) return LockOutcome.Exists;
            var hasSameRules = (order.Value ?? Value.Content) == Value.Content;
            return hasSameRules ? null : LockOutcome.Mismatch;
        }
        if (order.Value is not { } rules) return LockOutcome.NotFound;
        Invariant.That(new EncodedLockspaceRules(rules).ValueLength is >= 0 and <= LockLimits.Value);
        Value = new LockValue(rules, token, IsStale: false);
        return null;
    }
}
