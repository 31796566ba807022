using Ocf.Configuration;

namespace Ocf.Nodes;

/// <summary>
/// Packs a set of quorum disks into one number, the "identity" of the set. Each disk is represented by a tag, a nonzero
/// 21-bit number that is derived from the disk's own id, so three disks fit into 64 bits. The disks give their vote
/// only if a majority of the tags in the enrolled identity agree.
/// </summary>
internal static class DiskTags
{
    private const int BitsPerTag = 21;
    private const ulong TagMask = (1UL << BitsPerTag) - 1;

    /// <summary>Returns the nonzero tag for a disk's id; zero for the id zero, of a disk that was not read.</summary>
    public static ulong ComputeTag(ulong deviceId) => deviceId == 0 ? 0 : deviceId % TagMask + 1;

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
