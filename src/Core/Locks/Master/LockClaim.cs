using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// One lock of one client, as the master of its name sees it: the mode that it holds, and the mode that it waits for.
/// </summary>
/// <param name="id">The client's node, that node's incarnation, and the lock's number there.</param>
/// <param name="range">The part of the name that the lock covers; null for all of it.</param>
internal sealed class LockClaim(ProgramCall id, LockRange? range = null)
{
    // A bit for each mode that the holder has been notified of since the grant, and for each weaker mode within those.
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

    public bool IsNotifiedOfEachRequest => Flags.HasAny(LockFlags.NotifyOfEach);

    /// <summary>
    /// The highest <see cref="RequestNumber"/> number up to which the holder has been notified of waiters since its
    /// grant.
    /// </summary>
    public ulong LastNotifiedRequest { get; set; }

    /// <summary>Whether the claim covers the whole name in a mode that allows a concurrent writer.</summary>
    public bool CanBeWitness => range is null && Mode <= LockMode.ConcurrentRead;

    /// <summary>
    /// Whether the claim's node may trust its copy of the value to be the newest; see <see cref="ValueWitnesses"/>.
    /// </summary>
    public bool IsWitness { get; set; }

    /// <summary>
    /// Whether the claim may bypass the queue order. A range lock always may, because it may not overlap the other
    /// waiters.
    /// </summary>
    public bool MayBypassQueue => range is not null || Flags.HasAny(LockFlags.NoOrder | LockFlags.Expedite);

    /// <summary>Rebuilds a claim that another node has managed until now.</summary>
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
    public bool Blocks(LockClaim other, LockMode? mode) =>
        other != this && Mode is { } heldMode && mode is { } requestedMode && !heldMode.Allows(requestedMode)
        && LockRange.Compete(range, other.Range);

    /// <summary>
    /// Whether the request is valid for this claim. A lock has one request at a time, and a conversion to a weaker mode
    /// is never queued.
    /// </summary>
    public bool IsValidRequest(LockOrder order)
    {
        if (RequestedMode is not null) return false;
        var isDownConversion = Mode is { } heldMode && order.Mode.IsNoStrongerThan(heldMode);
        return !isDownConversion || !((LockFlags)order.Flags).HasAny(LockFlags.QueueConversion);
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
        for (var mode = LockMode.Null; mode <= requestedMode; mode++)
            if (mode.IsNoStrongerThan(requestedMode))
                _notifiedModes |= 1 << (int)mode;
        return _notifiedModes != previouslyNotified;
    }
}
