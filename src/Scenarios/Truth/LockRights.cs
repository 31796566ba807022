using Ocf.Locks;

namespace Ocf.Scenarios;

/// <summary>
/// The meaning of a lock mode: what it lets its holder do, and what it forbids all other clients. The compatibility of
/// modes follows from this. The lock manager uses a table instead, so each is a check on the other.
/// </summary>
internal readonly record struct LockRights(LockAccess Allowed, LockAccess Forbidden)
{
    /// <summary>Whether the holder is the only client that may write.</summary>
    public bool IsSoleWriter => (Allowed & Forbidden & LockAccess.Write) != 0;

    public static LockRights ForMode(LockMode mode) => mode switch
    {
        LockMode.Null => default,
        LockMode.ConcurrentRead => new(LockAccess.Read, LockAccess.Nothing),
        LockMode.ConcurrentWrite => new(LockAccess.Read | LockAccess.Write, LockAccess.Nothing),
        LockMode.ProtectedRead => new(LockAccess.Read, LockAccess.Write),
        LockMode.ProtectedWrite => new(LockAccess.Read | LockAccess.Write, LockAccess.Write),
        LockMode.Exclusive => new(LockAccess.Read | LockAccess.Write, LockAccess.Read | LockAccess.Write),
        _ => throw new ArgumentOutOfRangeException(nameof(mode), mode, null),
    };

    /// <summary>Returns the rights that hold while either of two modes may be in force.</summary>
    public static LockRights operator &(LockRights left, LockRights right) =>
        new(left.Allowed & right.Allowed, left.Forbidden & right.Forbidden);

    public bool ConflictsWith(LockRights other) => ((Allowed & other.Forbidden) | (other.Allowed & Forbidden)) != 0;
}

[Flags]
internal enum LockAccess
{
    Nothing = 0,
    Read = 1,
    Write = 2,
}
