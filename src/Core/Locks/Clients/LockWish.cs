using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>What a client wants of a lock, until it is answered.</summary>
/// <param name="Timeout">See <see cref="TakeLock.Patience"/>.</param>
/// <param name="Value">What it leaves to others; null for nothing new.</param>
internal sealed record LockWish(LockMode Mode, LockFlags Flags, TimeSpan Timeout, Payload? Value, Instant Since)
{
    /// <summary>
    /// A timeout is exceeded by so much at most while a master gets ready, or a short one would miss a free lock. And a
    /// master gets so long to confirm the end of the wait.
    /// </summary>
    public static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(200);

    // Since when no master knows of the wish, and for how long none did before that.
    private Instant? _pausedSince = Since;
    private TimeSpan _paused;

    /// <summary>Counts the wishes of this incarnation of the node.</summary>
    public ulong Turn { get; set; }

    /// <summary>The request that is to be answered; null if its client waits no more.</summary>
    public required ClientCall? Call { get; set; }

    /// <summary>It does not want to wait for others.</summary>
    public bool IsTry { get; init; } = Timeout == TimeSpan.Zero;

    /// <summary>The master of this view knows of it.</summary>
    public bool IsGiven => _pausedSince is null;

    /// <summary>Other clients may have read the value that it leaves, so it cannot be withdrawn.</summary>
    public bool IsBinding { get; set; }

    public bool ChangesValue => Value is not null || Flags.HasAny(LockFlags.InvalidateValue);

    public bool WasDemoted { get; set; }

    /// <summary>Why the client does not wait any longer; the master has been told that. Null while it waits.</summary>
    public LockOutcome? Withdrawn { get; set; }

    /// <summary>How long a wish that waits for no other client waits for its master.</summary>
    public TimeSpan TriesFor { get; set; }

    /// <summary>When the wait ends, as things stand; null for never.</summary>
    public Instant? Deadline()
    {
        if (Timeout < TimeSpan.Zero || Timeout > TakeLock.MaxPatience) return null;
        if (IsTry) return Since + TriesFor;
        return Since + Timeout + (IsGiven && _paused < Grace ? _paused : Grace);
    }

    public void Pause(Instant now) => _pausedSince ??= now;

    public void Resume(Instant now)
    {
        Invariant.That(_pausedSince is not null && Withdrawn is null);
        (_paused, _pausedSince) = (_paused + (now - _pausedSince.Value), null);
    }
}
