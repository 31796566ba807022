using System.Text;
using Ocf.Kernel;
using static Ocf.Locks.LockFlags;

namespace Ocf.Locks;

/// <summary>
/// Validates lock requests (paper 4.5). Each method returns the reason why a request is invalid, or null.
/// </summary>
internal static class LockRules
{
    public static string? FaultOf(string name, string key)
    {
        if (!LockKey.IsName(name, LockLimits.Name))
            return $"the name of a lock has 1 to {LockLimits.Name} bytes, and none of them is 0, 1 or 2";
        return Encoding.UTF8.GetByteCount(key) > LockLimits.Key
            ? $"the names of a lock, its parents and its lockspace have at most {LockLimits.Key} bytes together"
            : null;
    }

    public static string? FaultOf(TakeLock take, string key)
    {
        var flags = (LockFlags)take.Flags;
        if (take.Range is { } range && range.First > range.Last) return "the range ends before it begins";
        if (flags.HasAny(QueueConversion | DemoteOnDeadlock | InvalidateValue))
            return "QueueConversion, DemoteOnDeadlock and InvalidateValue are for conversions";
        if (flags.HasAny(Expedite) && (take.Mode != LockMode.Null || take.Patience == TimeSpan.Zero))
            return "Expedite is for a request in mode Null that may wait";
        return FaultOf(take.Name, key) ?? FaultOf(flags);
    }

    public static string? FaultOf(ConvertLock convert, OwnLock own, LockMode held)
    {
        var flags = (LockFlags)convert.Flags;
        Invariant.That(own.Mode == held && own.Pending is null);
        var isDown = convert.Mode.IsWithin(held);
        if (own.IsSpace) return "a lockspace has no mode";
        if (flags.HasAny(Expedite | Adopt | Persistent | NotifyOfEach))
            return "Expedite, Adopt, Persistent and NotifyOfEach are for new locks";
        if (flags.HasAny(QueueConversion) && isDown) return "QueueConversion is for a conversion to a stronger mode";
        if (flags.HasAny(DemoteOnDeadlock) && convert.Patience == TimeSpan.Zero)
            return "DemoteOnDeadlock is for a conversion that may wait";
        if (convert.Value is null && !flags.HasAny(InvalidateValue)) return FaultOf(flags);

        // The conversion changes the lock's value.
        if (!held.IsWriting() || !isDown || own.Taken.Range is not null)
            return "only the sole writer of a whole name changes its value, and with a mode that is no stronger";
        return convert.Value?.Bytes.Length > own.Terms.ValueLength
            ? $"a value has at most {own.Terms.ValueLength} bytes in this lockspace"
            : FaultOf(flags);
    }

    /// <summary>
    /// Validates a request to open a lockspace. <paramref name="terms"/> is null if the request has no rules, or if
    /// they name an unknown node as a master.
    /// </summary>
    public static string? FaultOf(OpenLockspace open, SpaceTerms? terms)
    {
        if (!LockKey.IsName(open.Name, LockLimits.Space))
            return $"the name of a lockspace has 1 to {LockLimits.Space} bytes, and none of them is 0, 1 or 2";
        if (open.Rules is not { } rules) return open.IsNew ? "a new lockspace needs rules" : null;
        if (terms is null) return "a master of the lockspace is no node of the cluster";
        return rules.ValueLength % 8 == 0 ? null : "the length of values is a multiple of 8";
    }

    private static string? FaultOf(LockFlags flags) =>
        flags.HasFlag(OrProtectedRead | OrConcurrentWrite) ? "a request has at most one alternative mode" : null;
}
