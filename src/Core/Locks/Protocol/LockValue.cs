using System.Text;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The lock value block (paper 4.5): a few bytes about the protected data, which a writing holder passes to later
/// holders.
/// </summary>
/// <param name="Version">The token of the holder that wrote it; zero if nobody has.</param>
/// <param name="IsStale">
/// The protected data may have changed since, because a holder that could write has ended without releasing the lock.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct LockValue(
    [Max(LockLimits.Value)] Payload Content, ulong Version, bool IsStale)
{
    public static LockValue None => default;

    /// <summary>The content decoded as UTF-8. Invalid bytes are replaced by U+FFFD.</summary>
    public string Text => Encoding.UTF8.GetString(Content.Bytes.Span);

    /// <summary>The value after a conversion by the writer that has this token.</summary>
    /// <param name="content">The new content; null keeps the current content.</param>
    internal LockValue AfterConversion(Payload? content, LockFlags flags, ulong token)
    {
        var isStale = flags.HasAny(LockFlags.InvalidateValue);
        Invariant.That(token > 0);
        var isUnchanged = content is null && !isStale;
        return isUnchanged ? this : new LockValue(content ?? Content, token, isStale);
    }

    /// <summary>Returns the newer of two copies. Of two with the same version, the one marked stale is newer.</summary>
    internal static LockValue PickNewer(LockValue left, LockValue right)
    {
        if (left.Version != right.Version) return left.Version > right.Version ? left : right;
        return left.IsStale ? left : right;
    }
}

/// <summary>Limits of the lock service: the maximum lengths of texts in bytes, and maximum counts.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LockLimits
{
    public const int Name = 128;
    public const int Value = 64;

    /// <summary>The length of a binary lock name (see <see cref="LockName"/>).</summary>
    public const int BinaryName = 64;

    /// <summary>The name of a lockspace.</summary>
    public const int Space = 64;

    /// <summary>
    /// The length of a lock's key, which holds the names of the lock, its parents and its lockspace, plus one byte for
    /// each name and for each master.
    /// </summary>
    public const int Key = 255;

    /// <summary>The most masters that a lockspace names.</summary>
    public const int Masters = 16;

    /// <summary>The most locks that the clients on one node have or want.</summary>
    public const int OnNode = 250_000;

    /// <summary>
    /// The most locks on one name that the clients of one node hold or wait for. A master scans all locks of a name for
    /// each request.
    /// </summary>
    public const int OnName = 1024;

    /// <summary>All <see cref="LockFlags"/> together: the bit of the highest flag, and every lower bit.</summary>
    public const uint Flags = 2 * (uint)LockFlags.NotifyOfEach - 1;

    /// <summary>The length of a client's description of itself.</summary>
    public const int Text = 64;

    /// <summary>The most items, such as locks or requests, in one list of a message.</summary>
    internal const int Parts = 128;
}
