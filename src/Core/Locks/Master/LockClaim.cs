using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// One lock of one client, as the master of its name sees it: the mode that it holds, and the mode that it waits for.
/// </summary>
/// <remarks>
/// A new claim only waits, a granted one only holds, and a claim that is being converted to another mode does both.
/// Modes are declared from the weakest, <c>LockMode.Null</c> (no access), to the strongest, <c>Exclusive</c>. Note that
/// <c>LockMode.Null</c> is a mode that can be held, whereas a null <see cref="Mode"/> means that none is.
/// </remarks>
/// <param name="id">The client's node, that node's incarnation, and the lock's number there.</param>
/// <param name="range">The part of the name that the lock covers; null for all of it.</param>
internal sealed class LockClaim(ProgramCall id, LockRange? range = null)
{
    // A bit for each mode, indexed by its value. The bit is set once the holder has been notified that it blocks a
    // request for that mode or for a stronger one. Each grant clears all bits.
    private int _notifiedModes;

    public ProgramCall Id => id;

    public LockRange? Range => range;

    /// <summary>The granted mode; null until the first grant.</summary>
    public LockMode? Mode { get; private set; }

    /// <summary>The mode that the claim waits for; null if it is not waiting.</summary>
    public LockMode? RequestedMode { get; set; }

    /// <summary>The fencing token of the claim's last grant. Tokens grow with each grant of the name.</summary>
    public ulong Token { get; private set; }

    /// <summary>The flags of the claim's last request.</summary>
    public LockFlags Flags { get; set; }

    /// <summary>
    /// A number from the client, which is passed to the holders that block its request (<see cref="TakeLock.Signal"/>).
    /// </summary>
    public ulong Signal { get; set; }

    /// <summary>The sequence number of the claim's last request, which grows with each request for the name.</summary>
    public ulong RequestNumber { get; set; }

    /// <summary>Whether the holder is notified of every request that it blocks, instead of once per mode.</summary>
    public bool IsNotifiedOfEachRequest => Flags.HasAny(LockFlags.NotifyOfEach);

    /// <summary>
    /// Used with <see cref="IsNotifiedOfEachRequest"/>: the <see cref="RequestNumber"/> of the newest waiter that the
    /// master has compared with this holder since its grant. The holder is notified only of newer waiters.
    /// </summary>
    public ulong LastNotifiedRequest { get; set; }

    /// <summary>
    /// Whether the claim can be a witness, which is a claim that keeps a copy of the name's value (the data stored with
    /// the name) for the master. It must hold the whole name in mode <c>Null</c> or <c>ConcurrentRead</c>. A stronger
    /// mode keeps other clients from changing the value, so such a claim's copy is the newest anyway.
    /// </summary>
    public bool CanBeWitness => range is null && Mode <= LockMode.ConcurrentRead;

    /// <summary>
    /// Whether the claim's node may trust its copy of the value to be the newest; see <see cref="ValueWitnesses"/>.
    /// </summary>
    public bool IsWitness { get; set; }

    /// <summary>
    /// Whether the claim may be granted before the claims that are queued ahead of it. A claim for a range always may,
    /// because those claims may want other ranges.
    /// </summary>
    public bool MayBypassQueue => range is not null || Flags.HasAny(LockFlags.NoOrder | LockFlags.Expedite);

    /// <summary>
    /// Rebuilds a claim that another node has managed until now, when a name moves between its master and the node to
    /// which it is delegated.
    /// </summary>
    public static LockClaim FromReturnedLock(ProgramCall id, ReturnedLock returned) => new(id, returned.Range)
    {
        Mode = returned.Mode, Token = returned.Token, RequestedMode = returned.Wanted,
        Flags = (LockFlags)returned.Flags,
        _notifiedModes = returned.Notified, IsWitness = returned.IsWitness, Signal = returned.Signal,
        RequestNumber = returned.Asked,
        LastNotifiedRequest = returned.HeardUpTo,
    };

    public ReturnedLock ToReturnedLock() =>
        new(id.Number, Mode, Token, range, RequestedMode, (uint)Flags, _notifiedModes, IsWitness, Signal, RequestNumber,
            LastNotifiedRequest);

    /// <summary>Whether this claim's granted mode keeps another claim from getting a mode.</summary>
    public bool Blocks(LockClaim other, LockMode? mode)
    {
        if (other == this || Mode is not { } heldMode || mode is not { } requestedMode) return false;
        return !heldMode.Allows(requestedMode) && LockRange.Compete(range, other.Range);
    }

    /// <summary>
    /// Whether the request is valid for this claim. A lock has one request at a time, and a conversion to a weaker mode
    /// (or the same one) is never queued, so it must not have the flag that asks for queueing.
    /// </summary>
    public bool IsValidRequest(LockOrder order)
    {
        if (RequestedMode is not null) return false;
        var isDownConversion = Mode is { } heldMode && order.Mode.IsNoStrongerThan(heldMode);
        var asksToBeQueued = ((LockFlags)order.Flags).HasAny(LockFlags.QueueConversion);
        return !(isDownConversion && asksToBeQueued);
    }

    public void Grant(LockMode mode, ulong token)
    {
        Invariant.That(token > Token);
        Mode = mode;
        RequestedMode = null;
        Token = token;
        _notifiedModes = 0;
        LastNotifiedRequest = 0;
    }

    /// <summary>
    /// Gives up the held mode while a conversion waits, which resolves a deadlock between conversions.
    /// </summary>
    public void Demote()
    {
        Invariant.That(Mode > LockMode.Null && RequestedMode is not null);
        Mode = LockMode.Null;
    }

    /// <summary>Records that the holder is being notified of a request for the mode.</summary>
    /// <returns>False if its holder has been notified of that mode before, or of a stronger one.</returns>
    public bool TryMarkNotified(LockMode requestedMode)
    {
        Invariant.That(Mode?.Allows(requestedMode) == false);
        var previouslyNotified = _notifiedModes;

        // Mark the mode and all weaker ones. An earlier enum value is not always weaker: neither of ConcurrentWrite and
        // ProtectedRead includes the other.
        for (var mode = LockMode.Null; mode <= requestedMode; mode++)
            if (mode.IsNoStrongerThan(requestedMode))
                _notifiedModes |= 1 << (int)mode;
        return _notifiedModes != previouslyNotified;
    }
}
