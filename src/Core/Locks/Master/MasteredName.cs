using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// A master's state for one lock name (paper 4.5): the claims that hold it or wait for it, its value, and its
/// witnesses. <see cref="LockMaster"/> keeps one for each name in use.
/// </summary>
/// <remarks>
/// The master is the member that grants the name's locks, and a claim is one client's lock. The <i>value</i> is data
/// that is stored with the name. Only a <i>writer</i>, a claim in mode <c>ProtectedWrite</c> or <c>Exclusive</c>, may
/// change it, and it is marked <i>stale</i> if a change may have been lost. A <i>witness</i> is a claim whose copy of
/// the value is guaranteed to be the newest; see <see cref="ValueWitnesses"/>.
/// </remarks>
internal sealed class MasteredName(string name)
{
    // The value and writer that were reported from an earlier view; null if nothing was. A default Writer means that
    // there was no writer.
    private BroughtValue? _inheritedReport;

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
    /// <param name="isGrantingLocks">Whether this master grants locks, and so knows every change of the value.</param>
    public BroughtValue? GetValueForNextView(bool isGrantingLocks)
    {
        Invariant.That(isGrantingLocks || DeferredOrders is null);
        if (!isGrantingLocks) return _inheritedReport;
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
        // If an earlier report named no writer, keep that. The previous master may still list a writer whose lock has
        // ended since, and the report of that end, which names no writer, is the more recent of the two.
        var hasNoWriter = _inheritedReport is { } earlier && earlier.Writer == default;
        _inheritedReport = new BroughtValue(name, Value, hasNoWriter ? default : inherited.Writer);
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
        var isWriter = claim.Mode?.IsSoleWriter() == true || claim.RequestedMode?.IsSoleWriter() == true;
        // Stirred means "a writer has asked recently", which keeps witnesses from being appointed.
        if (isWriter) WriterActivity = WriterActivity.Stirred;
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
    /// <returns>
    /// For the statistics: true if a witness has saved a value that a client wrote from being marked stale.
    /// </returns>
    public bool FinishRecovery(Func<ProgramCall, bool> wasReleasedCleanly)
    {
        Invariant.That(!Queue.HasWaiter && WitnessTimerId == 0);

        // Every mode above ConcurrentRead keeps other clients from changing the value.
        var hasHolderThatExcludesWriters = Queue.Granted.Any(claim => claim.Mode > LockMode.ConcurrentRead);
        var isCurrentWithoutWitness = hasHolderThatExcludesWriters || IsLastWriteKnown(wasReleasedCleanly);
        if (isCurrentWithoutWitness) return false;
        if (!HasWitness) Value = Value with { IsStale = true };

        // The value is now stale unless a witness has saved it. A value that was never written (version zero) does not
        // count, and neither does that of a lockspace (a namespace of locks), which only holds its rules.
        var wasWrittenByClient = Value.Version > 0 && !LockKey.IsLockspace(name);
        return wasWrittenByClient && !Value.IsStale;
    }

    /// <summary>
    /// Whether no write can have been missed: the previous master knew no writer, or its writer still exists or was
    /// released cleanly. Without a previous master's report, that holds only for a name that nobody has held.
    /// </summary>
    private bool IsLastWriteKnown(Func<ProgramCall, bool> wasReleasedCleanly)
    {
        if (_inheritedReport is not { Writer: var writer }) return !_hadHolders;
        var hadNoWriter = writer == default;
        return hadNoWriter || Queue.Find(writer) is not null || wasReleasedCleanly(writer);
    }

    /// <summary>Adopts the value reported by the node that has managed the name until now.</summary>
    public void AcceptValue(LockValue value) => Value = value;

    /// <summary>Stores a new value, if the claim holds a writing mode.</summary>
    public void WriteValue(LockClaim claim, Payload? content)
    {
        Invariant.That(Queue.Find(claim.Id) == claim);
        // A view change during a conversion can leave a former writer with a weaker mode. Its resent request then
        // writes nothing here, because its node has already reported the new value with the restored lock.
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
    /// Checks a client's request to open the lockspace (a separate namespace of locks) that this name represents. Each
    /// client that has the lockspace open holds a claim here. The first one sets the rules, which become the value.
    /// </summary>
    /// <returns>The reason for a refusal; null if the client may open it.</returns>
    public LockOutcome? AdmitToLockspace(LockOrder order, ulong token)
    {
        Invariant.That(LockKey.IsLockspace(name) && order.Mode == LockMode.Null);
        if (!Queue.IsEmpty)
        {
            // The lockspace exists. In an order to open a lockspace, IsTry means that it must not exist yet.
            var demandsNewLockspace = order.IsTry;
            if (demandsNewLockspace) return LockOutcome.Exists;

            // The order's Value has the rules that the client expects, or is null if the client accepts any.
            var hasSameRules = (order.Value ?? Value.Content) == Value.Content;
            return hasSameRules ? null : LockOutcome.Mismatch;
        }

        // The lockspace does not exist, and only a client that supplies rules can create it.
        if (order.Value is not { } rules) return LockOutcome.NotFound;
        Invariant.That(new EncodedLockspaceRules(rules).ValueLength is >= 0 and <= LockLimits.Value);
        Value = new LockValue(rules, token, IsStale: false);
        return null;
    }
}
