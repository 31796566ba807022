using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>How much free space is left on the file system that holds a node's store.</summary>
internal enum DiskLevel
{
    /// <summary>There is enough free space.</summary>
    Roomy,

    /// <summary>Space is low, and every node shows a warning.</summary>
    Low,

    /// <summary>The store is using its reserve, or soon will. Resources prefer other nodes.</summary>
    Full,
}

/// <summary>
/// A measurement of the file system that holds the store. The environment reports it at the start of an incarnation and
/// after a change, but not while the disk stays <see cref="DiskLevel.Roomy"/>.
/// </summary>
/// <param name="Files">The total number of inodes; zero if the file system does not count them.</param>
/// <param name="HasReserve">At least half of the store's reserve is left.</param>
internal sealed record DiskMeasured(long Bytes, long FreeBytes, long Files, long FreeFiles, bool HasReserve) : Event
{
    /// <summary>
    /// The size of the store's reserve: the space that it preallocates ahead of its journal, unless the file system is
    /// small.
    /// </summary>
    public const long ReserveBytes = 8 << 20;

    /// <summary>The interval between measurements.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Whether the disk counts as roomy, whatever its previous level was. Assuming that it was full gives the strictest
    /// thresholds.
    /// </summary>
    public bool IsRoomy => GetLevel(previousLevel: DiskLevel.Full) == DiskLevel.Roomy;

    /// <summary>Whether a node that left for lack of space may start its next incarnation.</summary>
    public bool AllowsReturn => GetLevel(previousLevel: DiskLevel.Full) != DiskLevel.Full;

    /// <summary>
    /// Returns the disk's level, given the previous one. A level is left only well above its threshold (hysteresis), so
    /// that a file that comes and goes does not move resources back and forth.
    /// </summary>
    public DiskLevel GetLevel(DiskLevel previousLevel)
    {
        // The threshold of Full is 1/64 of the disk, at most 16 MiB or 64 inodes. Leaving Full takes four times that.
        var fullFactor = previousLevel == DiskLevel.Full ? 4 : 1;
        var fullThresholdBytes = fullFactor * Math.Min(Bytes / 64, 16 << 20);
        var fullThresholdInodes = fullFactor * Math.Min(Files / 64, 64);
        if (!HasReserve || HasLessFreeThan(fullThresholdBytes, fullThresholdInodes)) return DiskLevel.Full;

        // The threshold of Low is a tenth of the disk, at most 2 GiB or 10,000 inodes. Leaving Low takes 5/4 of that,
        // so the factor is counted in quarters.
        var lowFactorInQuarters = previousLevel == DiskLevel.Roomy ? 4 : 5;
        var lowThresholdBytes = lowFactorInQuarters * Math.Min(Bytes / 10, 2L << 30) / 4;
        var lowThresholdInodes = lowFactorInQuarters * Math.Min(Files / 10, 10_000) / 4;
        return HasLessFreeThan(lowThresholdBytes, lowThresholdInodes) ? DiskLevel.Low : DiskLevel.Roomy;
    }

    public string Describe() => $"{FormatBytes(FreeBytes)} of {FormatBytes(Bytes)}"
        + (Files > 0 ? $" and {FreeFiles} of {Files} inodes" : "") + " are free";

    private static string FormatBytes(long bytes) => bytes < 10 << 20 ? $"{bytes >> 10} KiB" : $"{bytes >> 20} MiB";

    private bool HasLessFreeThan(long bytes, long files) =>
        FreeBytes < bytes || (Files > 0 && FreeFiles < Math.Max(1, files));
}

/// <summary>Raised when the <see cref="DiskLevel"/> of this node has changed, or its reserve is used up.</summary>
/// <param name="Warning">A clause whose subject is this node; empty if the disk has room again.</param>
internal sealed record DiskJudged(DiskLevel Level, string Warning) : Event;
