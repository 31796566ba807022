using System.Text;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The lock value block (paper 4.5): a few bytes about the protected data, which a writing holder passes to later
/// holders.
/// </summary>
/// <param name="Version">The fencing token of the holder that wrote the value; zero if nobody has.</param>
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

    /// <summary>
    /// Returns the value after a writer has converted its lock, that is, changed the lock's mode. A conversion may
    /// write new content, or mark the value as stale. Either sets the version to the writer's <paramref name="token"/>.
    /// </summary>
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
/// <remarks>
/// A lockspace is a namespace for locks. A master is a node that queues and grants the requests for a lock.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LockLimits
{
    /// <summary>The length of a lock's name.</summary>
    public const int Name = 128;

    /// <summary>The length of the content of a <see cref="LockValue"/>.</summary>
    public const int Value = 64;

    /// <summary>The length of a binary lock name (see <see cref="LockName"/>).</summary>
    public const int BinaryName = 64;

    /// <summary>The length of a lockspace's name.</summary>
    public const int Space = 64;

    /// <summary>
    /// The length of a lock's key, which holds the names of the lock, its parents and its lockspace, plus one byte for
    /// each name and for each master.
    /// </summary>
    public const int Key = 255;

    /// <summary>The most nodes that a lockspace may list as its masters.</summary>
    public const int Masters = 16;

    /// <summary>The most locks that the clients on one node hold or wait for.</summary>
    public const int OnNode = 250_000;

    /// <summary>
    /// The most locks on one name that the clients of one node hold or wait for. A master scans all locks of a name for
    /// each request.
    /// </summary>
    public const int OnName = 1024;

    /// <summary>The mask of all <see cref="LockFlags"/>: the bit of the highest flag, and every lower bit.</summary>
    public const uint Flags = 2 * (uint)LockFlags.NotifyOfEach - 1;

    /// <summary>The length of a client's description of itself.</summary>
    public const int Text = 64;

    /// <summary>The most items, such as locks or requests, in one list of a message.</summary>
    internal const int Parts = 128;
}
