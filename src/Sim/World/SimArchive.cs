namespace Ocf.Sim;

/// <summary>
/// The WAL archive of a simulated database. MODEL: it gets only complete segments, so it always lacks the newest
/// writes. It has a base backup of each history, and a primary that archives again fills the gap.
/// </summary>
internal sealed class SimArchive
{
    private const int WritesPerSegment = 2000;

    private readonly List<SimWal> _histories = [];

    public void Add(SimWal wal)
    {
        var complete = wal.UpTo(wal.End - wal.End % WritesPerSegment);
        var known = _histories.FindLastIndex(each => each.Timeline == complete.Timeline);
        if (known < 0) _histories.Add(complete);
        else if (_histories[known].End < complete.End) _histories[known] = complete;
    }

    /// <summary>
    /// As far as the archive and the WAL of one node lead in the histories up to that timeline; null without a backup.
    /// </summary>
    public SimWal? Replay(ulong system, int timeline, SimWal? local)
    {
        var archived =
            _histories.Where(each => each.Timeline.System == system && each.Timeline.Number <= timeline).ToList();
        if (archived.Count == 0) return null;
        if (local is { } own && own.Timeline.System == system && own.Timeline.Number <= timeline) archived.Add(own);
        return archived.MaxBy(each => each.Position.Rank);
    }
}
