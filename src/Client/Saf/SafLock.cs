namespace Ocf.Client;

/// <summary>The result of a lock request on a <see cref="SafResource"/>: a granted lock, or why it failed.</summary>
public sealed class SafLock : IAsyncDisposable
{
    private readonly LockHold? _hold;

    internal SafLock(SafLockStatus status, LockHold? hold = null)
    {
        Status = status;
        _hold = hold;
    }

    /// <summary>Whether the client has the lock, or why not.</summary>
    public SafLockStatus Status { get; }

    /// <summary>See <see cref="LockHold.Token"/>; zero if the lock was not granted.</summary>
    public ulong Token => _hold?.Token ?? 0;

    /// <summary>Cancelled if the lock was not granted, or when the client no longer holds it.</summary>
    public CancellationToken Lost => _hold?.Lost ?? new CancellationToken(canceled: true);

    /// <summary>Releases the lock, if it was granted (<c>saLckResourceUnlock</c>).</summary>
    public ValueTask DisposeAsync() => _hold?.DisposeAsync() ?? ValueTask.CompletedTask;
}

/// <summary>The mode of a lock (<c>SaLckLockModeT</c>).</summary>
public enum SafLockMode
{
    /// <summary>Shared with other readers.</summary>
    ProtectedRead = 1,

    /// <summary>Shared with no other lock.</summary>
    Exclusive = 2,
}

/// <summary>The flags of a lock request (<c>SaLckLockFlagsT</c>).</summary>
[Flags]
public enum SafLockFlags
{
    /// <summary>The request waits, and the lock ends with its client.</summary>
    None = 0,

    /// <summary>The request does not wait.</summary>
    NoQueue = 1,

    /// <summary>If the client dies or closes the resource, the lock stays until it is purged.</summary>
    Orphan = 2,
}

/// <summary>The outcome of a lock request (<c>SaLckLockStatusT</c>).</summary>
public enum SafLockStatus
{
    /// <summary>The client has the lock.</summary>
    Granted = 1,

    /// <summary>The client would wait for clients that wait for it.</summary>
    Deadlock = 2,

    /// <summary>The request would have to wait, and has <see cref="SafLockFlags.NoQueue"/>.</summary>
    NotQueued = 3,

    /// <summary>An orphaned lock blocks the request.</summary>
    Orphaned = 4,

    /// <summary>The node has reached its maximum number of locks.</summary>
    NoMore = 5,

    /// <summary>The client already holds or awaits an exclusive lock on this resource.</summary>
    DuplicateExclusive = 6,
}
