using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>One name on its master: the clients that have it or wait for it, and its value (paper 4.5).</summary>
internal sealed class MasteredLock(string name)
{
    // What the master of an earlier view has said of it.
    private BroughtValue? _former;

    // Clients had it before this view, though they may have released it since.
    private bool _isRestored;

    public string Name => name;

    public LockQueue Queue { get; } = new();

    public LockValue Value { get; private set; } = LockValue.None;

    public NameRest Rest { get; set; }

    /// <summary>Tells the timer that <see cref="Witnesses"/> have set for it; zero for none.</summary>
    public ulong Watch { get; set; }

    /// <summary>Orders that wait until all witnesses have resigned; null while none is dismissed.</summary>
    public List<(NodeId From, LockOrder Order)>? Held { get; set; }

    public bool HasWitness => Queue.Granted.Any(claim => claim.IsWitness);

    public bool LacksWitness => Queue.Granted.Any(claim => claim.IsBystander && !claim.IsWitness);

    /// <summary>What the next master should know; null if this one does not know it for certain.</summary>
    /// <param name="isOpen">This master has granted locks, and knows every change since.</param>
    public BroughtValue? Legacy(bool isOpen)
    {
        Invariant.That(isOpen || Held is null);
        if (!isOpen) return _former;
        if (Queue.IsEmpty) return null;
        var writer = Queue.Granted.FirstOrDefault(claim => claim.Mode?.IsWriting() == true);
        return new BroughtValue(name, Value, writer?.Id ?? default);
    }

    public void Learn(BroughtValue former)
    {
        Invariant.That(former.Name == name);
        Value = LockValue.Newer(Value, former.Value);
        // A lock that has ended since knows more than its former master.
        var hasNoWriter = _former is { } known && known.Writer == default;
        _former = new BroughtValue(name, Value, hasNoWriter ? default : former.Writer);
    }

    /// <summary>
    /// Takes over a lock that a client has. Two that exclude each other were granted on both sides of a cut, where a
    /// lost node counted as off and was not: the one that was granted last stays.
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

    /// <summary>Takes over a claim about which another node has decided until now.</summary>
    public void Add(LockClaim claim)
    {
        Invariant.That(Held is null && (claim.IsBystander || !claim.IsWitness));
        Queue.Restore(claim);
        if (claim.Mode?.IsWriting() == true || claim.Wanted?.IsWriting() == true) Rest = NameRest.Stirred;
    }

    /// <returns>The orders that have waited for the witnesses, once all have resigned.</returns>
    public IReadOnlyList<(NodeId From, LockOrder Order)> TakeHeld()
    {
        if (Held is not { } held || HasWitness) return [];
        Invariant.That(Rest == NameRest.Stirred);
        Held = null;
        return held;
    }

    /// <summary>
    /// All that is left of the name is here. The value is stale if a change may be lost: nothing is left that must have
    /// seen the last one. That is a holder that allows no writer beside it, a witness, or the former master.
    /// </summary>
    /// <param name="hasEndedWell">Whether a writer that is gone has told its master all that it changed.</param>
    /// <returns>True if only a witness has kept a value that a client has left.</returns>
    public bool Settle(Func<ProgramCall, bool> hasEndedWell)
    {
        Invariant.That(!Queue.HasWaiter && Watch == 0);
        var isKnown = Queue.Granted.Any(claim => claim.Mode > LockMode.ConcurrentRead)
            || (_former is { Writer: var writer }
                ? writer == default || Queue.Find(writer) is not null || hasEndedWell(writer)
                : !_isRestored);
        if (!isKnown && !HasWitness) Value = Value with { IsStale = true };
        return !isKnown && Value is { IsStale: false, Version: > 0 } && !LockKey.IsSpace(name);
    }

    /// <summary>Takes over what the node says that has decided about the name until now.</summary>
    public void Learn(LockValue value) => Value = value;

    /// <summary>A holder that may write leaves a value to others.</summary>
    public void Write(LockClaim claim, Payload? content)
    {
        Invariant.That(Queue.Find(claim.Id) == claim);
        // After a recovery the holder has less, and what it wrote is here already.
        if (claim.Mode?.IsWriting() == true) Value = Value.After(content, claim.Flags, claim.Token);
    }

    /// <summary>The client of a lock has died, and may have left half a change.</summary>
    public void Abandon(LockClaim claim)
    {
        Invariant.That(Queue.Find(claim.Id) == claim);
        if (claim.Mode?.IsWriting() == true) Value = Value with { IsStale = true };
        Queue.Release(claim);
    }

    /// <summary>A client opens the lockspace that this name stands for. The first one sets the terms.</summary>
    /// <returns>Why it may not; null if it may.</returns>
    public LockOutcome? Admit(LockOrder order, ulong token)
    {
        Invariant.That(LockKey.IsSpace(name) && order.Mode == LockMode.Null);
        if (!Queue.IsEmpty)
            return order.IsTry ? LockOutcome.Exists
                : (order.Value ?? Value.Content) == Value.Content ? null
                : LockOutcome.Mismatch;
        if (order.Value is not { } terms) return LockOutcome.NotFound;
        Invariant.That(new SpaceTerms(terms).ValueLength is >= 0 and <= LockLimits.Value);
        Value = new LockValue(terms, token, false);
        return null;
    }
}
