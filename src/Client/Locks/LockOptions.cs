using Ocf.Locks;

namespace Ocf.Client;

/// <summary>The options of a lock request, besides its name and mode.</summary>
public sealed record LockOptions
{
    internal static LockOptions Default { get; } = new();

    /// <summary>The description of this client that others see in lock listings. A long text is truncated.</summary>
    public string Program { get; init; } = ClientEnvironment.ProgramName;

    /// <summary>
    /// The transaction for which the client acquires the lock. If owners wait for each other in a cycle, one of them
    /// gets a <see cref="DeadlockException"/>. If empty, the lock is left out of this deadlock detection.
    /// </summary>
    public string Owner { get; init; } = "";

    /// <summary>
    /// Chooses the victim of a deadlock. Among the requests in the cycle with the lowest priority, that of the youngest
    /// owner is refused.
    /// </summary>
    public uint Priority { get; init; }

    /// <summary>
    /// An arbitrary number that is passed to the <see cref="OnWaiter"/> of the locks that block this one.
    /// </summary>
    public ulong Signal { get; init; }

    /// <summary>Flags that change the default locking rules for this request.</summary>
    public LockFlags Flags { get; init; }

    /// <summary>
    /// The parent lock, which this client must hold. The name is resolved below it and in its lockspace, so the same
    /// name below another parent is a different lock.
    /// </summary>
    public LockHold? Parent { get; init; }

    /// <summary>The range that a range lock covers; null to lock everything under the name.</summary>
    public LockRange? Range { get; init; }

    /// <summary>
    /// Called on the thread pool when the lock keeps another request waiting, with the mode of that request. It is not
    /// called again for the same or a weaker mode until the lock is converted.
    /// </summary>
    public Action<LockHold, LockMode>? OnBlocking { get; init; }

    /// <summary>
    /// Called on the thread pool for each request that the lock keeps waiting, with its mode and its
    /// <see cref="Signal"/>. It is called again after a conversion of the lock, and after a change of the members. With
    /// this callback, <see cref="OnBlocking"/> is called as often.
    /// </summary>
    public Action<LockHold, LockMode, ulong>? OnWaiter { get; init; }
}
