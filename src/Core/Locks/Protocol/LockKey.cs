using System.Text;

namespace Ocf.Locks;

/// <summary>
/// Builds and parses the key by which nodes identify a lock (paper 4.5): its lockspace and that lockspace's masters,
/// the names of its parents, and its own name. Masters treat a key as a plain name, so recovery needs no knowledge of
/// lockspaces or parents.
/// </summary>
internal static class LockKey
{
    // A key has one of these forms, where T is the terminator and S the separator:
    //   parent S child                          a lock in the default lockspace
    //   lockspace T                             the lock that stands for an open lockspace
    //   lockspace T masters S parent S child    a lock in that lockspace
    // A lock can have any number of parents, including none. "masters" has one character for each node that may be the
    // master of (that is, grant) the lockspace's locks, and is empty if any member may.
    private const char LockspaceTerminator = '\u0001';
    private const char NameSeparator = '\u0002';

    /// <summary>
    /// Whether the text is a valid name: not empty, not too long, and without the control characters U+0000 to U+0002,
    /// which include the terminator and the separator.
    /// </summary>
    public static bool IsValidName(string name, int maxBytes) =>
        name != "" && Encoding.UTF8.GetByteCount(name) <= maxBytes
            && !name.AsSpan().ContainsAnyInRange('\0', NameSeparator);

    /// <summary>Returns the key of the lock that a client holds for as long as it has the lockspace open.</summary>
    public static string ForLockspace(string lockspace) => lockspace + LockspaceTerminator;

    public static bool IsLockspace(string key) => key is [.., LockspaceTerminator];

    /// <summary>Returns the key of a lock with the given name below a parent.</summary>
    /// <param name="parentPrefix">The parent's <see cref="OwnLock.ChildKeyPrefix"/>; null for no parent.</param>
    public static string Combine(string? parentPrefix, string name) =>
        parentPrefix is null ? name : $"{parentPrefix}{NameSeparator}{name}";

    /// <summary>
    /// Whether the key is that of a lock below the parent with this prefix. The empty prefix stands for the default
    /// lockspace, and so matches every key in it.
    /// </summary>
    public static bool IsDescendant(string key, string parentPrefix)
    {
        if (parentPrefix == "") return !key.Contains(LockspaceTerminator);
        var hasSeparatorAfterPrefix = key.Length > parentPrefix.Length && key[parentPrefix.Length] == NameSeparator;
        return hasSeparatorAfterPrefix && key.StartsWith(parentPrefix, StringComparison.Ordinal);
    }

    /// <summary>
    /// Returns the masters encoded in a key, as in <see cref="EncodedLockspaceRules.Masters"/>; empty if any member may
    /// be the master.
    /// </summary>
    public static ReadOnlySpan<char> GetMasters(string key)
    {
        var mastersStart = key.IndexOf(LockspaceTerminator) + 1;

        // A key in the default lockspace has no terminator, and a lockspace's own key ends with it.
        var hasNoMasterList = mastersStart == 0 || mastersStart == key.Length;
        if (hasNoMasterList) return [];
        var mastersEnd = key.IndexOf(NameSeparator);
        return key.AsSpan(mastersStart, mastersEnd - mastersStart);
    }

    /// <summary>Returns a key's lockspace (empty for the default one) and its names, topmost parent first.</summary>
    public static (string Space, string[] Path) Split(string key)
    {
        var lockspaceEnd = key.IndexOf(LockspaceTerminator);
        var parts = key.Split(NameSeparator);
        if (lockspaceEnd < 0) return ("", parts);

        // The first part is the lockspace with its masters, and not a name.
        return (key[..lockspaceEnd], parts[1..]);
    }

    /// <summary>Whether a key received from another node is well formed.</summary>
    public static bool IsValidKey(string key)
    {
        if (key == "") return false;
        var mastersStart = key.IndexOf(LockspaceTerminator) + 1;

        // If anything follows the terminator, the first separator must come after it, and so end the list of masters.
        var hasNoMasterList = mastersStart == 0 || mastersStart == key.Length;
        var isNameAfterMasters = key.IndexOf(NameSeparator) >= mastersStart;
        return (hasNoMasterList || isNameAfterMasters) && EncodedLockspaceRules.AreValidMasters(GetMasters(key));
    }
}
