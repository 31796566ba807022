using Ocf.Resources;

namespace Ocf.Sim;

/// <summary>
/// One simulated PostgreSQL timeline: the part of the write-ahead log (WAL) that one primary has written. As in
/// PostgreSQL, two timelines can have the same number, so they are compared by reference.
/// </summary>
/// <param name="system">The system identifier of the database.</param>
/// <param name="number">The number of the timeline.</param>
/// <param name="parent">The WAL that this timeline continues; null for a new database.</param>
internal sealed class SimTimeline(ulong system, int number, SimWal? parent)
{
    public ulong System => system;

    public int Number => number;

    public SimWal? Parent => parent;

    /// <summary>The positions at which the earlier timelines end, oldest first.</summary>
    public IReadOnlyList<WalPosition> Forks { get; } = parent?.History.Ends ?? [];
}

/// <summary>
/// The WAL of one copy of a database, from the creation of the database on. Positions are counted in writes.
/// </summary>
internal readonly record struct SimWal(SimTimeline Timeline, long End)
{
    public const int BytesPerWrite = 1024;

    public WalPosition Position => new(Timeline.Number, (ulong)End * BytesPerWrite);

    public TimelineHistory History => new([.. Timeline.Forks, Position]);

    /// <summary>Returns the WAL cut off after <paramref name="end"/> writes, perhaps on an earlier timeline.</summary>
    public SimWal UpTo(long end) => Timeline.Parent is { } parent && end <= parent.End
        ? parent.UpTo(end)
        : this with { End = Math.Clamp(end, 0, End) };

    /// <summary>Returns the number of writes that the two WALs have in common.</summary>
    public long CommonPrefixLength(SimWal? other)
    {
        // Find the newest timeline that both WALs pass through. They agree until the first of them leaves it.
        for (SimWal? ownAncestor = this; ownAncestor is { } ownWal; ownAncestor = ownWal.Timeline.Parent)
        for (var otherAncestor = other; otherAncestor is { } otherWal; otherAncestor = otherWal.Timeline.Parent)
            if (ownWal.Timeline == otherWal.Timeline)
                return Math.Min(ownWal.End, otherWal.End);
        return 0;
    }
}
