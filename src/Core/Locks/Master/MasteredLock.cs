using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// A master's state for one lock name (paper 4.5): the claims that hold it or wait for it, its value, and its
/// witnesses. <see cref="LockMaster"/> keeps one for each name in use.
/// </summary>
internal sealed class MasteredLock(string name)
{
    // What the master of an earlier view has reported about the name.
    private BroughtValue? _previous;

    // Whether clients held the name before this view, even if they have released it since.
    private bool _isRestored;

    public string Name => name;

    public LockQueue Queue { get; } = new();

    public LockValue Value { get; private set; } = LockValue.None;

    /// <summary>How recently the name has had a writer, which decides whether it may have witnesses.</summary>
    public NameRest Rest { get; set; }

    /// <summary>Identifies the timer that <see cref="Witnesses"/> has set for this name; zero for none.</summary>
    public ulong Watch { get; set; }

    /// <summary>
    /// Requests that wait until all witnesses have resigned; null unless witnesses are being dismissed.
    /// </summary>
    public List<(NodeId From, LockOrder Order)>? Held { get; set; }

    public bool HasWitness => Queue.Granted.Any(claim => claim.IsWitness);

    /// <summary>Whether a granted lock could be a witness, but is not one.</summary>
    public bool LacksWitness => Queue.Granted.Any(claim => claim.IsBystander && !claim.IsWitness);

    /// <summary>
    /// Returns the value and writer to pass to the next master; null if this master does not know them for certain.
    /// </summary>
    /// <param name="isOpen">Whether this master grants locks, and so knows every change of the value.</param>
    public BroughtValue? Legacy(bool isOpen)
    {
        Invariant.That(isOpen || Held is null);
        if (!isOpen) return _previous;
        if (Queue.IsEmpty) return null;
        var writer = Queue.Granted.FirstOrDefault(claim => claim.Mode?.IsWriting() == true);
        return new BroughtValue(name, Value, writer?.Id ?? default);
    }

    /// <summary>
    /// Merges what a previous master, or a lock that has ended since, knows about the value and its writer.
    /// </summary>
    public void Learn(BroughtValue previous)
    {
        Invariant.That(previous.Name == name);
        Value = LockValue.Newer(Value, previous.Value);
        // A report without a writer wins: a lock that has since ended knows more than its previous master.
        var hasNoWriter = _previous is { } known && known.Writer == default;
        _previous = new BroughtValue(name, Value, hasNoWriter ? default : previous.Writer);
    }

    /// <summary>
    /// Restores a lock that a client holds. Two conflicting locks can only have been granted on both sides of a
    /// partition, where a lost node was wrongly considered off. The one with the greater token is kept.
    /// </summary>
    /// <returns>The locks that are lost.</returns>
    public IReadOnlyList<LockClaim> Restore(LockClaim claim, LockValue value)
    {
        Invariant.That(claim.Mode is not null && Queue.Find(claim.Id) is null);
        _isRestored = true;
        Value = LockValue.Newer(Value, value);
        LockClaim[] rivals = Queue.IsEmpty ? [] : [.. Queue.Granted.Where(each => each.Blocks(claim, claim.Mode))];
        if (rivals.Any(each => each.Token > claim.Token)) return [claim];
        foreach (var rival in rivals) Queue.Release(rival);
        Add(claim);
        return rivals;
    }

    /// <summary>Adds a claim that another node has managed until now.</summary>
    public void Add(LockClaim claim)
    {
        Invariant.That(Held is null && (claim.IsBystander || !claim.IsWitness));
        Queue.Restore(claim);
        if (claim.Mode?.IsWriting() == true || claim.Wanted?.IsWriting() == true) Rest = NameRest.Stirred;
    }

    /// <summary>Removes and returns the deferred orders once all witnesses have resigned; until then, none.</summary>
    public IReadOnlyList<(NodeId From, LockOrder Order)> TakeHeld()
    {
        if (Held is not { } held || HasWitness) return [];
        Invariant.That(Rest == NameRest.Stirred);
        Held = null;
        return held;
    }

    /// <summary>
    /// Decides whether the value is stale, once all members have reported. The value is known to be current only if
    /// something that must have seen the last write has survived: a holder whose mode excludes writers, a witness, or
    /// the previous master.
    /// </summary>
    /// <param name="hasEndedWell">Whether a writer that is gone has reported all its changes to its master.</param>
    /// <returns>True if a value that a client wrote is known to be current only thanks to a witness.</returns>
    public bool Settle(Func<ProgramCall, bool> hasEndedWell)
    {
        Invariant.That(!Queue.HasWaiter && Watch == 0);
        var isKnown = Queue.Granted.Any(claim => claim.Mode > LockMode.ConcurrentRead)
            || IsLastWriteKnown(hasEndedWell);
        if (!isKnown && !HasWitness) Value = Value with { IsStale = true };
        return !isKnown && Value is { IsStale: false, Version: > 0 } && !LockKey.IsSpace(name);
    }

    /// <summary>
    /// Whether no write can have been missed: the previous master knew no writer, or its writer still exists or was
    /// released cleanly. Without a previous master's report, that holds only for a name that nobody has held.
    /// </summary>
    private bool IsLastWriteKnown(Func<ProgramCall, bool> wasReleasedCleanly)
    {
        if (_previous is not { Writer: var writer }) return !_isRestored;
        return writer == default || Queue.Find(writer) is not null || wasReleasedCleanly(writer);
    }

    /// <summary>Adopts the value reported by the node that has managed the name until now.</summary>
    public void Learn(LockValue value) => Value = value;

    /// <summary>Stores a new value, if the claim holds a writing mode.</summary>
    public void Write(LockClaim claim, Payload? content)
    {
        Invariant.That(Queue.Find(claim.Id) == claim);
        // After a recovery the holder may have a weaker mode, but then its value has been restored already.
        if (claim.Mode?.IsWriting() == true) Value = Value.After(content, claim.Flags, claim.Token);
    }

    /// <summary>
    /// Releases the lock of a client that has died. A writer may have left a half-finished change, so the value becomes
    /// stale.
    /// </summary>
    public void Abandon(LockClaim claim)
    {
        Invariant.That(Queue.Find(claim.Id) == claim);
        if (claim.Mode?.IsWriting() == true) Value = Value with { IsStale = true };
        Queue.Release(claim);
    }

    /// <summary>
    /// Checks a client's request to open the lockspace that this name represents. The first client sets the rules.
    /// </summary>
    /// <returns>The reason for a refusal; null if the client may open it.</returns>
    public LockOutcome? Admit(LockOrder order, ulong token)
    {
        Invariant.That(LockKey.IsSpace(name) && order.Mode == LockMode.Null);
        if (!Queue.IsEmpty)
        {
            // For a lockspace, IsTry means that it must be new, and the value holds its rules.
            if (order.IsTry) return LockOutcome.Exists;
            var hasSameRules = (order.Value ?? Value.Content) == Value.Content;
            return hasSameRules ? null : LockOutcome.Mismatch;
        }
        if (order.Value is not { } terms) return LockOutcome.NotFound;
        Invariant.That(new SpaceTerms(terms).ValueLength is >= 0 and <= LockLimits.Value);
        Value = new LockValue(terms, token, IsStale: false);
        return null;
    }
}
