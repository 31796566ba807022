namespace Ocf.Locks;

/// <summary>
/// Options that change how a lock request is queued and granted. Each comment begins with the flag's name in libdlm,
/// the library of Linux's distributed lock manager, if it has one. A conversion is a request to change the mode of a
/// lock that the client already holds.
/// </summary>
[Flags]
public enum LockFlags : uint
{
    None = 0,

    /// <summary>QUECVT: a conversion to a stronger mode queues behind the conversions that already wait.</summary>
    QueueConversion = 1,

    /// <summary>
    /// CONVDEADLK: a conversion that would deadlock with another one gives up its mode and waits, instead of being
    /// refused. The client may rely on no mode while it waits.
    /// </summary>
    DemoteOnDeadlock = 2,

    /// <summary>NOQUEUEBAST: the holders are notified even of a request that does not wait.</summary>
    NotifyHolders = 4,

    /// <summary>HEADQUE: the request waits at the head of its queue.</summary>
    HeadOfQueue = 8,

    /// <summary>NOORDER: the request is granted as soon as the holders allow it, whatever else waits.</summary>
    NoOrder = 16,

    /// <summary>EXPEDITE: a new lock in mode <see cref="LockMode.Null"/> is granted without queueing.</summary>
    Expedite = 32,

    /// <summary>ALTPR: if the holders do not allow the mode, <see cref="LockMode.ProtectedRead"/> will do.</summary>
    OrProtectedRead = 64,

    /// <summary>ALTCW: if the holders do not allow the mode, <see cref="LockMode.ConcurrentWrite"/> will do.</summary>
    OrConcurrentWrite = 128,

    /// <summary>PERSISTENT: if the client dies, the lock stays on its node as an orphan.</summary>
    Persistent = 256,

    /// <summary>ORPHAN: takes over an orphan of this node that has the same name, mode and range.</summary>
    Adopt = 512,

    /// <summary>NODLCKWT: deadlock detection ignores this wait, because the client keeps working meanwhile.</summary>
    NoDeadlockWait = 1024,

    /// <summary>NODLCKBLK: deadlock detection ignores this lock, because its holder gives way when notified.</summary>
    NoDeadlockBlock = 2048,

    /// <summary>IVVALBLK: a writer marks the lock's value block as stale instead of storing a new value.</summary>
    InvalidateValue = 4096,

    /// <summary>
    /// The holder is notified of every request that its lock blocks, and not only of requests for stronger modes.
    /// </summary>
    NotifyOfEach = 8192,
}

/// <summary>Helpers for reading the flags of a lock request.</summary>
internal static class LockFlagsExtensions
{
    public static bool HasAny(this LockFlags flags, LockFlags mask) => (flags & mask) != 0;

    /// <summary>Returns the mode that the request also accepts; the requested mode if it has no alternative.</summary>
    public static LockMode GetAlternativeMode(this LockFlags flags, LockMode mode)
    {
        if (flags.HasAny(LockFlags.OrProtectedRead)) return LockMode.ProtectedRead;
        return flags.HasAny(LockFlags.OrConcurrentWrite) ? LockMode.ConcurrentWrite : mode;
    }
}
