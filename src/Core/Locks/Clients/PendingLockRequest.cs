using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// A client's pending request to acquire a lock, or to convert a held lock to another mode. The request is decided by
/// the master, which is the member that grants the lock's name. It stays unsent until that master is ready.
/// </summary>
/// <param name="Timeout">
/// How long the request may wait. Zero makes it a try-lock, and a negative value waits forever.
/// </param>
/// <param name="Value">The new lock value that the request writes; null to leave it unchanged.</param>
internal sealed record PendingLockRequest(
    LockMode Mode, LockFlags Flags, TimeSpan Timeout, Payload? Value, Instant RequestedAt)
{
    /// <summary>
    /// The most by which a timeout is extended while a master gets ready, so that a short timeout does not miss a free
    /// lock. A master also gets this long to confirm that a wait has ended.
    /// </summary>
    public static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(200);

    // Since when the request has been unsent; null while a master has it.
    private Instant? _unsentSince = RequestedAt;

    // The total time that the request had spent unsent when it was last sent.
    private TimeSpan _totalUnsentTime;

    /// <summary>The request's sequence number within this incarnation of the node.</summary>
    public ulong RequestNumber { get; set; }

    /// <summary>The client call that is to be answered; null if the client no longer waits for an answer.</summary>
    public required ClientCall? Call { get; set; }

    /// <summary>Whether this is a try-lock, which does not wait for other clients.</summary>
    public bool IsTry { get; init; } = Timeout == TimeSpan.Zero;

    /// <summary>Whether the request has been sent to the master of this view.</summary>
    public bool IsSent => _unsentSince is null;

    /// <summary>
    /// Whether the request can no longer be withdrawn, because other clients may have read the value that it writes.
    /// </summary>
    public bool IsIrrevocable { get; set; }

    public bool ChangesValue => Value is not null || Flags.HasAny(LockFlags.InvalidateValue);

    /// <summary>Whether the held mode was lowered while this conversion waited.</summary>
    public bool WasDemoted { get; set; }

    /// <summary>
    /// Why the client has stopped waiting, which has been reported to the master; null while it waits.
    /// </summary>
    public LockOutcome? WithdrawalReason { get; set; }

    /// <summary>How long a try-lock waits for its master to answer.</summary>
    public TimeSpan TryLockTimeout { get; set; }

    /// <summary>Returns the current deadline of the wait; null if there is none.</summary>
    public Instant? ComputeDeadline()
    {
        var waitsForever = Timeout < TimeSpan.Zero || Timeout > TakeLock.MaxPatience;
        if (waitsForever) return null;
        if (IsTry) return RequestedAt + TryLockTimeout;

        // Time spent unsent extends the timeout, by at most Grace. While the request is still unsent, that time is not
        // known yet, so the full Grace is assumed.
        var extension = IsSent && _totalUnsentTime < Grace ? _totalUnsentTime : Grace;
        return RequestedAt + Timeout + extension;
    }

    /// <summary>Records that no master has the request any more.</summary>
    public void MarkUnsent(Instant now) => _unsentSince ??= now;

    /// <summary>Records that the request is being sent to a master.</summary>
    public void MarkSent(Instant now)
    {
        Invariant.That(_unsentSince is not null && WithdrawalReason is null);
        _totalUnsentTime += now - _unsentSince.Value;
        _unsentSince = null;
    }
}
