using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Defines how many epochs and revisions are skipped when nodes continue without part of their history, so that fencing
/// tokens keep increasing. It works like etcd's revision bump.
/// </summary>
/// <remarks>
/// Every fencing token grows with the epoch of its view or with its revision in the replicated state. The lost part of
/// the history may have used higher ones than the remaining nodes know, so these nodes skip more than it can have used.
/// That is needed in three cases:
/// 1. A takeover: one node of a two-node cluster continues without having met its peer.
/// 2. A recovery: the survivors continue after the majority was lost for good.
/// 3. A restore: the cluster continues from a backup.
/// </remarks>
internal static class EpochGaps
{
    /// <summary>The epochs skipped in a takeover, for the views that one node of a pair may have formed.</summary>
    public const ulong Takeover = 1000;

    /// <summary>The epochs skipped in a recovery, for the views that the lost majority may have formed.</summary>
    public const ulong Recovery = 10_000;

    /// <summary>The epochs skipped in a restore, for the views and several recoveries since the backup.</summary>
    public const ulong Restore = 100_000;

    /// <summary>
    /// The highest epoch that a skip may reach. A lock's token has 24 bits for the epoch, and the rest of that range is
    /// left for ordinary views.
    /// </summary>
    public const ulong MaxEpoch = 15_000_000;

    /// <summary>
    /// How many revisions of the replicated state are skipped for each skipped epoch. A key has twelve digits for a
    /// revision, and <see cref="MaxEpoch"/> times this number still fits in them.
    /// </summary>
    public const ulong RevisionsPerEpoch = 50_000;

    /// <summary>
    /// The cluster file has revision numbers of its own, which must also pass any that the lost nodes have committed.
    /// One of them is skipped per this many skipped epochs.
    /// </summary>
    public const ulong EpochsPerFileRevision = 10;

    private const long SecondsPerDay = 24 * 60 * 60;

    /// <summary>
    /// Returns an upper bound on the views that a cluster forms in the given time: one per second for the first day,
    /// then one per minute.
    /// </summary>
    public static ulong MaxViewsWithin(long seconds)
    {
        if (seconds <= 0) return 0;
        var secondsInFirstDay = Math.Min(seconds, SecondsPerDay);
        var laterMinutes = Math.Max(0, seconds - SecondsPerDay) / 60;
        return (ulong)(secondsInFirstDay + laterMinutes);
    }

    /// <summary>Returns an upper bound on the views that the cluster has formed since it was founded.</summary>
    /// <param name="ageInSeconds">The current date minus the recorded founding date. It may be negative.</param>
    public static ulong MaxViewsSinceFounding(long ageInSeconds)
    {
        // The founding node's clock may have been ahead, as with a hardware clock in local time, so the count begins a
        // day before the recorded date. Otherwise two recoveries before that date would both count zero views, and
        // issue the same fencing tokens (scenario two-recoveries-differ-although-the-founders-clock-was-ahead).
        var isBeforeRecordedDate = ageInSeconds < 0;
        var secondsBeforeRecordedDate = isBeforeRecordedDate ? SecondsPerDay + ageInSeconds : SecondsPerDay;
        return MaxViewsWithin(secondsBeforeRecordedDate) + MaxViewsWithin(ageInSeconds);
    }

    /// <summary>Returns the epoch at which a generation begins. A generation's number is a packed view id.</summary>
    public static ulong FirstEpochOf(ClusterGeneration? generation) => ViewId.FromPacked(generation?.Number ?? 0).Epoch;

    /// <summary>
    /// Returns the generation that a recovery has founded, if this node is one of its founders and has not yet accepted
    /// a view in it; otherwise null.
    /// </summary>
    public static ClusterGeneration? GetPendingRecovery(this Started started)
    {
        // A generation that lists lost nodes comes from a recovery. Its founders are the nodes that survived.
        if (started.Generation is not { Role: GenerationRole.Founder, Lost.IsEmpty: false } generation) return null;
        var lastAcceptedEpoch = started.History?.Epoch;
        return lastAcceptedEpoch < FirstEpochOf(generation) ? generation : null;
    }
}

/// <summary>
/// Reports that this node of a two-node cluster takes over: it continues with the state that it has, in a view above
/// the given epoch. It has not met its peer since it started, so the peer may have worked alone.
/// </summary>
internal sealed record TakeoverBegun(ulong Epoch) : Event;
