using Ocf.Configuration;

namespace Ocf.Nodes;

/// <summary>
/// Packs the identities of a set of quorum disks into one number, with a 21-bit tag for each disk. A vote needs a
/// majority of the enrolled tags.
/// </summary>
internal static class DiskTags
{
    private const int BitsPerTag = 21;
    private const ulong TagMask = (1UL << BitsPerTag) - 1;

    /// <summary>Returns the tag for a device's identity; zero for a device that has not been read.</summary>
    public static ulong ComputeTag(ulong device) => device == 0 ? 0 : device % TagMask + 1;

    /// <summary>Returns the tags that are packed in an identity.</summary>
    public static IEnumerable<ulong> Unpack(ulong identity)
    {
        for (; identity != 0; identity >>= BitsPerTag) yield return identity & TagMask;
    }

    /// <summary>Packs tags into one identity. Returns zero if there are too many.</summary>
    public static ulong Pack(IEnumerable<ulong> tags)
    {
        var sorted = tags.Distinct().Order().ToArray();
        if (sorted.Length > QuorumDiskOptions.MaxDevices) return 0;
        return sorted.Aggregate(0UL, (packed, tag) => packed << BitsPerTag | tag);
    }

    /// <summary>Whether the tags include more than half of those that are packed in the identity.</summary>
    public static bool AreMajority(IEnumerable<ulong> tags, ulong identity) =>
        2 * Unpack(identity).Count(tags.Contains) > Unpack(identity).Count();
}
