namespace Ocf.Locks;

/// <summary>
/// How a request deviates from the usual rules (paper 4.5). Each comment begins with the flag's name in libdlm, if it
/// has one.
/// </summary>
[Flags]
public enum LockFlags : uint
{
    None = 0,

    /// <summary>QUECVT: a conversion to a stronger mode does not pass the conversions that wait.</summary>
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

    /// <summary>EXPEDITE: a new lock in mode <see cref="LockMode.Null"/> passes the queues.</summary>
    Expedite = 32,

    /// <summary>ALTPR: if the holders do not allow the mode, <see cref="LockMode.ProtectedRead"/> will do.</summary>
    OrProtectedRead = 64,

    /// <summary>ALTCW: if the holders do not allow the mode, <see cref="LockMode.ConcurrentWrite"/> will do.</summary>
    OrConcurrentWrite = 128,

    /// <summary>PERSISTENT: if the client dies, the lock stays on its node as an orphan.</summary>
    Persistent = 256,

    /// <summary>ORPHAN: takes over an orphan of this node that has the same name, mode and range.</summary>
    Adopt = 512,

    /// <summary>NODLCKWT: the client goes on while the request waits, so the wait is part of no deadlock.</summary>
    NoDeadlockWait = 1024,

    /// <summary>NODLCKBLK: the client gives way when it is notified, so the lock is part of no deadlock.</summary>
    NoDeadlockBlock = 2048,

    /// <summary>IVVALBLK: a writer marks the value as stale instead of leaving a new one.</summary>
    InvalidateValue = 4096,

    /// <summary>The holder is notified of each request that it keeps waiting, not only of stronger modes.</summary>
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
