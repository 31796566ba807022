namespace Ocf.Sim;

/// <summary>
/// The part of a simulated write-ahead log (WAL) from the position <c>From</c> to its end. A position counts writes,
/// and a segment is a file with a fixed number of writes.
/// </summary>
internal readonly record struct SimWalRange(SimWal Wal, long From)
{
    private const int WritesPerSegment = 2000;

    /// <summary>The range without the segment that is still being written.</summary>
    public SimWalRange CompleteSegments => this with { Wal = Wal.UpTo(Wal.End - Wal.End % WritesPerSegment) };

    /// <summary>
    /// The start of the segment that contains <c>From</c>. A server that has a write also has the earlier writes of its
    /// segment.
    /// </summary>
    public long SegmentStart => From - From % WritesPerSegment;
}

/// <summary>
/// The WAL archive of a simulated database. MODEL: it receives only complete segments, so it always lacks the newest
/// writes. It has a gap wherever no server archived the WAL. Its only base backup of a database dates from the start of
/// archiving.
/// </summary>
internal sealed class SimArchive
{
    private readonly List<SimWalRange> _ranges = [];

    /// <summary>
    /// Archives the complete segments of a range. A longer range replaces one with the same timeline and start.
    /// </summary>
    public void Add(SimWalRange range)
    {
        var complete = range.CompleteSegments;
        var existingIndex = _ranges.FindLastIndex(
            each => each.Wal.Timeline == complete.Wal.Timeline && each.From == range.From);
        if (existingIndex < 0) _ranges.Add(complete);
        else if (_ranges[existingIndex].Wal.End < complete.Wal.End) _ranges[existingIndex] = complete;
    }

    /// <summary>
    /// Returns the most advanced WAL of the database <paramref name="system"/>, on <paramref name="timeline"/> or an
    /// earlier one. The candidates are the archived WAL and the restoring node's <paramref name="local"/> WAL. Returns
    /// null if the archive has no such WAL, because then there is no base backup.
    /// </summary>
    public SimWal? FindLatest(ulong system, int timeline, SimWal? local)
    {
        var candidates = _ranges.Select(each => each.Wal)
            .Where(each => each.Timeline.System == system && each.Timeline.Number <= timeline).ToList();
        if (candidates.Count == 0) return null;
        if (local is { } localWal && localWal.Timeline.System == system && localWal.Timeline.Number <= timeline)
            candidates.Add(localWal);
        return candidates.MaxBy(each => each.Position.Rank);
    }

    /// <summary>
    /// Replays the target history from the base backup up to its first gap; returns null without a backup.
    /// </summary>
    /// <param name="unarchived">The WAL that the restoring node has, or has fetched from other copies.</param>
    public SimWal? Replay(SimWal target, IEnumerable<SimWalRange> unarchived)
    {
        var archived = _ranges.FindAll(each => each.Wal.Timeline.System == target.Timeline.System);
        if (archived.Count == 0) return null;
        // Start at the base backup. Each range that begins without a gap extends the replay, as far as it agrees with
        // the target history.
        var replayedUpTo = archived.Min(each => each.From);
        foreach (var range in archived.Concat(unarchived).OrderBy(each => each.From))
            if (range.SegmentStart <= replayedUpTo)
                replayedUpTo = Math.Max(replayedUpTo, range.Wal.CommonPrefixLength(target));
        return target.UpTo(replayedUpTo);
    }
}
