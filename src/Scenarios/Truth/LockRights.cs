using Ocf.Locks;

namespace Ocf.Scenarios;

/// <summary>
/// What a lock lets its client do, and what it forbids all others: the meaning of the modes, from which follows which
/// of them exclude each other. The lock manager has a table instead, so each is a check of the other.
/// </summary>
internal readonly record struct LockRights(LockUse Does, LockUse Forbids)
{
    /// <summary>Only this client changes what the lock protects.</summary>
    public bool WritesAlone => (Does & Forbids & LockUse.Write) != 0;

    public static LockRights Of(LockMode mode) => mode switch
    {
        LockMode.Null => default,
        LockMode.ConcurrentRead => new(LockUse.Read, LockUse.Nothing),
        LockMode.ConcurrentWrite => new(LockUse.Read | LockUse.Write, LockUse.Nothing),
        LockMode.ProtectedRead => new(LockUse.Read, LockUse.Write),
        LockMode.ProtectedWrite => new(LockUse.Read | LockUse.Write, LockUse.Write),
        LockMode.Exclusive => new(LockUse.Read | LockUse.Write, LockUse.Read | LockUse.Write),
        _ => throw new ArgumentOutOfRangeException(nameof(mode), mode, null),
    };

    /// <summary>What remains while either of two modes may be in force.</summary>
    public static LockRights operator &(LockRights left, LockRights right) =>
        new(left.Does & right.Does, left.Forbids & right.Forbids);

    public bool Excludes(LockRights other) => ((Does & other.Forbids) | (other.Does & Forbids)) != 0;
}

[Flags]
internal enum LockUse
{
    Nothing = 0,
    Read = 1,
    Write = 2,
}
