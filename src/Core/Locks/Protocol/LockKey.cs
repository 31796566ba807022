using System.Text;

namespace Ocf.Locks;

/// <summary>
/// Builds and parses the key by which nodes identify a lock (paper 4.5): its lockspace and that lockspace's masters,
/// the names of its parents, and its own name. Masters treat a key as a plain name, so recovery needs no knowledge of
/// lockspaces or parents.
/// </summary>
internal static class LockKey
{
    // A key in a lockspace is: the lockspace, the terminator, one character for each master, and then each name after a
    // separator. In the default lockspace a key is just the names, with separators between them.
    private const char AfterSpace = '\u0001';
    private const char BeforeChild = '\u0002';

    /// <summary>
    /// Whether the text is a valid name: not empty, not too long, and without the characters 0, 1 and 2.
    /// </summary>
    public static bool IsName(string name, int most) =>
        name != "" && Encoding.UTF8.GetByteCount(name) <= most && !name.AsSpan().ContainsAnyInRange('\0', BeforeChild);

    /// <summary>Returns the key of the lock that a client holds for as long as it has the lockspace open.</summary>
    public static string OfSpace(string space) => space + AfterSpace;

    public static bool IsSpace(string key) => key is [.., AfterSpace];

    /// <summary>Returns the key of a lock with the given name below a parent.</summary>
    /// <param name="stem">The parent's <see cref="OwnLock.Stem"/>; null for no parent.</param>
    public static string Below(string? stem, string name) => stem is null ? name : $"{stem}{BeforeChild}{name}";

    /// <summary>
    /// Whether the key is that of a descendant. For an empty prefix: whether it is in the default lockspace.
    /// </summary>
    public static bool IsBelow(string key, string stem) => stem == ""
        ? !key.Contains(AfterSpace)
        : key.Length > stem.Length && key[stem.Length] == BeforeChild && key.StartsWith(stem, StringComparison.Ordinal);

    /// <summary>
    /// Returns the masters encoded in a key, as in <see cref="SpaceTerms.Masters"/>; empty if any member may be the
    /// master.
    /// </summary>
    public static ReadOnlySpan<char> MastersOf(string key)
    {
        var begin = key.IndexOf(AfterSpace) + 1;

        // A key in the default lockspace has no terminator, and a lockspace's own key ends with it.
        return begin == 0 || begin == key.Length ? [] : key.AsSpan(begin, key.IndexOf(BeforeChild) - begin);
    }

    /// <summary>Returns a key's lockspace (empty for the default one) and its names, topmost parent first.</summary>
    public static (string Space, string[] Path) Split(string key)
    {
        var end = key.IndexOf(AfterSpace);
        var parts = key.Split(BeforeChild);
        return end < 0 ? ("", parts) : (key[..end], parts[1..]);
    }

    /// <summary>Whether a key received from another node is well formed.</summary>
    public static bool IsKey(string key)
    {
        if (key == "") return false;
        var begin = key.IndexOf(AfterSpace) + 1;
        var hasNoMasterList = begin == 0 || begin == key.Length;
        var isNameAfterMasters = key.IndexOf(BeforeChild) >= begin;
        return (hasNoMasterList || isNameAfterMasters) && SpaceTerms.AreMasters(MastersOf(key));
    }
}
