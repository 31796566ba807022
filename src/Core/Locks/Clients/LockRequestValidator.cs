using System.Text;
using Ocf.Kernel;
using static Ocf.Locks.LockFlags;

namespace Ocf.Locks;

/// <summary>
/// Validates lock requests (paper 4.5). Each method returns the reason why a request is invalid, or null.
/// </summary>
/// <remarks>
/// A conversion is a request to change the mode of a held lock. A request whose timeout (<c>Patience</c>) is zero may
/// not wait. A lock's value is a few bytes that a writing holder passes on to later holders.
/// </remarks>
internal static class LockRequestValidator
{
    /// <summary>
    /// Validates a lock's name and its key. The key joins the names of the lockspace, the parent locks and the lock
    /// itself, with the bytes 1 and 2 as separators, so a name must not contain those bytes.
    /// </summary>
    public static string? Validate(string name, string key)
    {
        if (!LockKey.IsValidName(name, LockLimits.Name))
            return $"the name of a lock has 1 to {LockLimits.Name} bytes, and none of them is 0, 1 or 2";
        return Encoding.UTF8.GetByteCount(key) > LockLimits.Key
            ? $"the names of a lock, its parents and its lockspace have at most {LockLimits.Key} bytes together"
            : null;
    }

    /// <summary>Validates a request for a new lock.</summary>
    public static string? Validate(TakeLock request, string key)
    {
        var flags = (LockFlags)request.Flags;
        if (request.Range is { } range && range.First > range.Last) return "the range ends before it begins";
        if (flags.HasAny(QueueConversion | DemoteOnDeadlock | InvalidateValue))
            return "QueueConversion, DemoteOnDeadlock and InvalidateValue are for conversions";
        if (flags.HasAny(Expedite) && (request.Mode != LockMode.Null || request.Patience == TimeSpan.Zero))
            return "Expedite is for a request in mode Null that may wait";
        return Validate(request.Name, key) ?? Validate(flags);
    }

    /// <summary>Validates a conversion of <paramref name="ownLock"/>, which a client of this node holds.</summary>
    public static string? Validate(ConvertLock request, OwnLock ownLock, LockMode heldMode)
    {
        var flags = (LockFlags)request.Flags;
        Invariant.That(ownLock.Mode == heldMode && ownLock.Pending is null);
        var isDownConversion = request.Mode.IsNoStrongerThan(heldMode);
        if (ownLock.IsLockspace) return "a lockspace has no mode";
        if (flags.HasAny(Expedite | Adopt | Persistent | NotifyOfEach))
            return "Expedite, Adopt, Persistent and NotifyOfEach are for new locks";
        if (flags.HasAny(QueueConversion) && isDownConversion)
            return "QueueConversion is for a conversion to a stronger mode";
        if (flags.HasAny(DemoteOnDeadlock) && request.Patience == TimeSpan.Zero)
            return "DemoteOnDeadlock is for a conversion that may wait";
        var changesValue = request.Value is not null || flags.HasAny(InvalidateValue);
        if (!changesValue) return Validate(flags);

        // The value belongs to the lock's name as a whole, but a lock with a byte range holds only a part of it.
        var coversWholeName = ownLock.AcquireRequest.Range is null;
        if (!heldMode.IsSoleWriter() || !isDownConversion || !coversWholeName)
            return "only the sole writer of a whole name changes its value, and with a mode that is no stronger";
        return request.Value?.Bytes.Length > ownLock.Rules.ValueLength
            ? $"a value has at most {ownLock.Rules.ValueLength} bytes in this lockspace"
            : Validate(flags);
    }

    /// <summary>
    /// Validates a request to open a lockspace. <paramref name="encodedRules"/> is null if the request has no rules, or
    /// if they name an unknown node as a master.
    /// </summary>
    public static string? Validate(OpenLockspace request, EncodedLockspaceRules? encodedRules)
    {
        if (!LockKey.IsValidName(request.Name, LockLimits.Space))
            return $"the name of a lockspace has 1 to {LockLimits.Space} bytes, and none of them is 0, 1 or 2";
        if (request.Rules is not { } rules) return request.IsNew ? "a new lockspace needs rules" : null;
        if (encodedRules is null) return "a master of the lockspace is no node of the cluster";
        return rules.ValueLength % 8 == 0 ? null : "the length of values is a multiple of 8";
    }

    /// <summary>Refuses a request that sets both of the flags that name an alternative mode.</summary>
    private static string? Validate(LockFlags flags)
    {
        var hasBothAlternativeModes = flags.HasFlag(OrProtectedRead | OrConcurrentWrite);
        return hasBothAlternativeModes ? "a request has at most one alternative mode" : null;
    }
}
