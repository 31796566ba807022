using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>One name on its master: the programs that have it or wait for it, and its value (paper 4.5).</summary>
internal sealed class MasteredLock(string name)
{
    // What the master of an earlier view has said of it.
    private BroughtValue? _former;

    // Programs had it before this view, though they may have released it since.
    private bool _isRestored;

    public string Name => name;

    public LockQueue Queue { get; } = new();

    public LockValue Value { get; private set; } = LockValue.None;

    /// <summary>What the next master should know; null if this one does not know it for certain.</summary>
    /// <param name="isOpen">This master has granted locks, and knows every change since.</param>
    public BroughtValue? Legacy(bool isOpen)
    {
        if (!isOpen) return _former;
        if (Queue.IsEmpty) return null;
        var writer = Queue.Granted.FirstOrDefault(claim => claim.Mode?.IsWriting() == true);
        return new BroughtValue(name, Value, writer?.Id ?? default);
    }

    public void Learn(BroughtValue former)
    {
        Invariant.That(former.Name == name);
        _former = former;
        Value = LockValue.Newer(Value, former.Value);
    }

    /// <summary>
    /// Takes over a lock that a program has. Two that exclude each other were granted on both sides of a cut, where a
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
        Queue.Restore(claim);
        return rivals;
    }

    /// <summary>
    /// All that is left of the name is here. The value is stale if its last writer is gone, or if no program is
    /// left that must have seen the last change: neither the former master, nor a holder that no writer can have had
    /// beside it.
    /// </summary>
    public void Settle()
    {
        var isKnown = _former is { } former
            ? former.Writer == default || Queue.Find(former.Writer) is not null
            : !_isRestored || Queue.Granted.Any(claim => claim.Mode?.Allows(LockMode.ProtectedWrite) == false);
        if (!isKnown) Value = Value with { IsStale = true };
    }

    /// <summary>Takes over what the node says that has decided about the name until now.</summary>
    public void Learn(LockValue value) => Value = value;

    /// <summary>A holder that may write leaves a value to others.</summary>
    public void Write(LockClaim claim, string? text)
    {
        Invariant.That(Queue.Find(claim.Id) == claim);
        // After a recovery the holder has less, and what it wrote is here already.
        if (claim.Mode?.IsWriting() == true) Value = Value.After(text, claim.Flags, claim.Token);
    }

    /// <summary>The program of a lock has died, and may have left half a change.</summary>
    public void Abandon(LockClaim claim)
    {
        Invariant.That(Queue.Find(claim.Id) == claim);
        if (claim.Mode?.IsWriting() == true) Value = Value with { IsStale = true };
        Queue.Release(claim);
    }

    /// <summary>A program opens the lockspace that this name stands for. The first one sets the terms.</summary>
    /// <returns>Why it may not; null if it may.</returns>
    public LockOutcome? Admit(LockOrder order, ulong token)
    {
        Invariant.That(LockKey.IsSpace(name) && order.Mode == LockMode.Null);
        if (!Queue.IsEmpty)
            return order.IsTry ? LockOutcome.Exists
                : (order.Value ?? Value.Text) == Value.Text ? null
                : LockOutcome.Mismatch;
        if (order.Value is null) return LockOutcome.NotFound;
        Value = new LockValue(order.Value, token, false);
        return null;
    }
}
