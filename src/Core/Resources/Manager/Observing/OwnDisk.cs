using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// What a node does about its own disk as that fills. A node whose store cannot write must end, and is fenced. So it
/// reports a full disk while the reserve lasts (<see cref="ShortDisks"/>), and leaves before the reserve is gone.
/// </summary>
/// <remarks>
/// It does not leave at once, because the disks of all nodes often fill together, and the cluster needs their votes
/// (no-resource-stops-when-all-disks-are-out-of-space).
/// </remarks>
internal sealed class OwnDisk
{
    private DiskMeasured? _last;

    public DiskLevel Level { get; private set; }

    /// <summary>Empty while the disk has room.</summary>
    public string Warning => (Level, _last) switch
    {
        (DiskLevel.Roomy, _) or (_, null) => "",
        (DiskLevel.Low, { } last) => $"is short of space for its data directory ({last.Describe()}); free some",
        (_, { HasReserve: true } last) =>
            $"has no space for its data directory ({last.Describe()}), so resources prefer other nodes; free some",
        (_, { } last) => $"has no space for its data directory ({last.Describe()}) and has spent its reserve, so it "
            + "leaves the cluster until there is space",
    };

    /// <returns>True if the node must leave.</returns>
    public bool OnMeasured(DiskMeasured measured, Effects effects)
    {
        var before = (Level, _last?.HasReserve ?? true);
        (Level, _last) = (measured.After(Level), measured);
        if ((Level, measured.HasReserve) != before) effects.Raise(new DiskJudged(Level, Warning));
        return !measured.HasReserve;
    }
}
